%% Calls between two nodes with erpc or gen_server. Takes the orders of run.py on standard input, as driver/src/lib.rs does.
-module(calls).
-behaviour(gen_server).
-export([callee/0, caller/1, echo/1, init/1, handle_call/3, handle_cast/2]).

callee() ->
    {ok, _} = gen_server:start({local, echo}, ?MODULE, [], []),
    io:format("ready~n").

echo(Body) -> Body.

init([]) -> {ok, nothing}.

handle_call(Body, _From, State) -> {reply, Body, State}.

handle_cast(_Body, State) -> {noreply, State}.

caller([Way, Callee, Idle]) ->
    pong = net_adm:ping(Idle),
    pong = net_adm:ping(Callee),
    io:format("ready~n"),
    measure(call(Way, Callee)).

call(erpc, Callee) -> fun(Body) -> erpc:call(Callee, ?MODULE, echo, [Body]) end;
call(gen_server, Callee) -> fun(Body) -> gen_server:call({echo, Callee}, Body) end.

measure(Call) ->
    case io:get_line("") of
        eof -> ok;
        Line ->
            [Calls, InFlight] = [list_to_integer(Word) || Word <- string:lexemes(Line, " \n")],
            Each = Calls div InFlight,
            Started = now_ns(),
            Me = self(),
            Body = binary:copy(<<7>>, 64),
            Tasks = [spawn_link(fun() -> Me ! {self(), timed(Call, Body, Each, [])} end)
                     || _ <- lists:seq(1, InFlight)],
            Times = lists:sort(lists:append([receive {Task, Took} -> Took end || Task <- Tasks])),
            Seconds = (now_ns() - Started) / 1.0e9,
            Count = length(Times),
            At = fun(Share) -> lists:nth(trunc(Count * Share) + 1, Times) end,
            io:format("{\"calls\":~b,\"seconds\":~f,\"p50\":~b,\"p99\":~b}~n",
                      [Count, Seconds, At(0.5), At(0.99)]),
            measure(Call)
    end.

timed(_, _, 0, Times) -> Times;
timed(Call, Body, Left, Times) ->
    Started = now_ns(),
    Body = Call(Body),
    timed(Call, Body, Left - 1, [now_ns() - Started | Times]).

now_ns() -> erlang:monotonic_time(nanosecond).
