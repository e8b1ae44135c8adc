# shellcheck shell=bash
# The stages of .ci/run. Each works alone, too. No two that start nodes may run at once: they use the same ports.

# One profile and the features of the whole workspace for all commands, so that nothing is compiled twice.
in_workspace() {
    ARSENAL_LINTS_TESTS="$build_lints_tests" \
        cargo "$1" "${locked[@]}" --workspace --features arsenal-tests/heavy --profile heavy "${@:2}"
}

# with_features COMMAND FEATURES ARGUMENT...: runs cargo on the packages of `-p`, with only these features. Foreign crates
# keep the features that they have in the workspace, and are not compiled again.
with_features() {
    cargo "$1" "${locked[@]}" --profile heavy -p arsenal-same-features --no-default-features \
        --features "arsenal-same-features/foreign,$2" "${@:3}"
}

# The same for sets of features that differ only above `arsenal-core`, which is then not compiled again either.
with_whole_core() {
    with_features "$1" "arsenal-same-features/core,$2" "${@:3}"
}

# Runs a command with clippy in the place of rustc.
linted() {
    RUSTC_WORKSPACE_WRAPPER="$PWD/.ci/clippy" "$@"
}

# Builds all test programs, and with them `arsenal` and the examples.
build_programs() {
    in_workspace test --quiet --no-run --test '*'
    wait_for_background
}

# Runs the heavy tests that a filter of nextest selects. They are the test programs with `test = false`.
heavy_tests() {
    local programs
    programs="$(cargo metadata --no-deps --format-version 1 | grep -o '"kind":\["test"\][^}]*"test":false' |
        sed 's/.*"name":"\([^"]*\)".*/--test=\1/')"
    # shellcheck disable=SC2086 # One word for each program.
    ARSENAL_LINTS_TESTS="$build_lints_tests" \
        cargo nextest run "${locked[@]}" --workspace --features arsenal-tests/heavy --cargo-profile heavy --profile ci \
        $programs --filterset "$1"
}

stage_format() {
    cargo fmt --all --check
    cargo fmt --manifest-path tests/programs/Cargo.toml --check
    cargo fmt --manifest-path tests/fuzz/Cargo.toml --check
}

stage_scripts() {
    if has_node; then
        install_node_modules
        local script
        for script in types lint unit; do
            npm run --silent --prefix dashboard/tests "$script"
        done
    else
        skip "types, lint and units of the dashboard" "Node.js 26 with npm"
    fi
    if by_pip python-checks 'ruff==0.17.8' 'mypy==2.5.0'; then
        check_python "$target/python-checks/bin"
    else
        skip "types, lint and units of Python" "Python 3.11 with venv, and PyPI"
    fi
}

check_python() {
    "$1/ruff" check --no-cache
    "$1/ruff" format --no-cache --check
    # One run for each folder, as scripts in different folders have the same names. tests/faults is one program.
    "$1/mypy" --cache-dir "$target/mypy" tests/faults
    local typed folder
    "$1/ruff" check --no-cache --show-files >"$work/python"
    typed="$(sed -E '\#/tests/faults/|/(test_[^/]*|conftest)\.py$#d' "$work/python")"
    while read -r folder; do
        grep -x "$folder/[^/]*" <<<"$typed" | tr '\n' '\0' | xargs -0 "$1/mypy" --cache-dir "$target/mypy"
    done < <(sed -n 's#/[^/]*$##p' <<<"$typed" | sort -u)
    python3 -B -m unittest discover -s tests/faults
}

stage_book() {
    has_python && cargo_tool mdbook && cargo_tool lychee ||
        { skip "the book and all links" "Python 3.11, mdBook and lychee"; return; }
    .ci/book
}

stage_licences() {
    if cargo_tool cargo-deny; then
        cargo deny "${locked[@]}" check --allow duplicate --hide-inclusion-graph licenses bans sources
    else
        skip "licences, bans and sources" cargo-deny
    fi
}

stage_packages() {
    # Online, cargo would ask the registry again for each crate.
    cargo fetch "${locked[@]}" --quiet
    cargo package "${locked[@]}" --offline --workspace --no-verify --allow-dirty --quiet
}

stage_install() {
    stage_packages
    tests/install "$target/package" "$target/install"
    # With the whole workspace, they have the features of a cluster.
    cargo test "${locked[@]}" -p notes -p realworld
}

stage_tools() {
    local kept
    # Without simulation; without sandboxes; without those and the supervisor, on which they stand; each other tool alone.
    for kept in sandboxes supervisor,arsenal-server/simulation simulation profiles experiments remedies fleet; do
        with_whole_core test "arsenal-server/demo,arsenal-server/$kept" \
            -p arsenal-cluster -p arsenal-operations -p arsenal-server --tests --no-fail-fast
    done
}

stage_resolution() {
    has_python || { skip "new programs without the lock file" "Python 3.11"; return; }
    tests/test_resolution.py Resolves
    finish check_new_programs
}

# It has a target folder of its own, and compiles only if the registry has other versions than the lock file.
check_new_programs() {
    has_python || return 0
    tests/test_resolution.py Compiles
}

stage_lint() {
    # The tests need these crates anyway, and once they are compiled, .ci/rustc spares their check.
    if is_wanted quick; then with_whole_core build ""; fi
    if [[ -n "$build_lints_tests" ]]; then
        linted in_workspace check --lib --bins --examples --bench '*'
        return
    fi
    linted in_workspace check --all-targets
    # `--all-targets` leaves out the heavy tests, and beside it cargo ignores `--test`.
    linted in_workspace check --test '*'
}

stage_features() {
    # Without the features that other crates of the workspace turn on, also in foreign crates.
    cargo check "${locked[@]}" --profile heavy -p arsenal-actors -p arsenal-network -p arsenal-membership \
        -p arsenal-directory -p arsenal-health -p arsenal-http
    # The smallest size; with commands and tools, but without TLS.
    linted with_features check "" -p arsenal
    linted with_features check arsenal/cli,arsenal/mcp -p arsenal
    # Without ractor. `arsenal-operations/processes` would turn on the default features, through tests/features.
    linted with_features check processes -p arsenal-operations
    # Without the tools, single sign-on and OpenTelemetry.
    linted with_whole_core check "" -p arsenal-server
    # Arsenal's own actors, with that feature of ractor.
    linted with_whole_core check arsenal-server/async-trait,arsenal-server/demo -p arsenal-server
    # The attribute without profiles, and `testing` without a cluster.
    with_whole_core test arsenal/observer -p arsenal --doc
}

stage_readme() {
    has_python || { skip "the first steps of the README" "Python 3.11"; return; }
    by_apt curl:curl
    tests/test_first_steps.py
}

# cargo would compile Arsenal again for each program of a guide. So the test links them with the libraries of three builds,
# one for each size, which other stages need anyway.
stage_guides() {
    has_python || { skip "the guides" "Python 3.11"; return; }
    by_apt curl:curl jq:jq openssl:openssl
    local builds="$work/builds" as_json=--message-format=json-render-diagnostics
    mkdir "$builds"
    with_whole_core build "" -p realworld "$as_json" >"$builds/service.json"
    on_troubled --features shapes "$as_json" >"$builds/actors.json"
    in_workspace test --no-run --test '*' "$as_json" >"$builds/cluster.json"
    wait_for_background
    GUIDES_BUILDS="$builds" tests/test_guides.py
}

stage_guides_with_cargo() {
    has_python || { skip "the guides with the real cargo" "Python 3.11"; return; }
    by_apt curl:curl jq:jq openssl:openssl
    tests/test_guides.py Guides
}

# Builds the program with troubles, which has a workspace and a target folder of its own. Takes features and flags.
build_troubled() {
    on_troubled --features "${1:-companions}" -- "${@:2}"
}

# Runs `cargo rustc` as test_programs.py does, so that they share the result.
on_troubled() {
    RUSTC_WORKSPACE_WRAPPER=clippy-driver cargo rustc --locked --manifest-path tests/programs/Cargo.toml \
        --target-dir "$target/programs" "$@"
}

# These programs have to be watched for minutes, and do next to nothing meanwhile.
watch_shapes() {
    ARSENAL_SHAPES_PROGRAM="$work/troubled" python3 -B tests/programs/test_shapes.py
}

stage_programs() {
    has_python || { skip "programs with each version of ractor" "Python 3.11"; return; }
    by_apt promtool:prometheus prometheus-alertmanager:prometheus-alertmanager
    build_troubled shapes
    cp "$target/programs/debug/troubled" "$work/troubled"
    wait_for_background
    start_beside watch_shapes
    # These programs leave a core idle, and have no quorum that a compiler could disturb.
    if is_wanted quick; then start_when_idle build_quick; fi
    tests/programs/test_programs.py EachRactor Waits AnyRactor Replacing
    finish watch_shapes
}

# It compiles a whole node once more.
stage_node() {
    tests/programs/test_programs.py InANode
}

build_quick() {
    in_workspace test --no-run
}

stage_quick() {
    finish build_quick
    wait_for_background
    # cargo runs one test program at a time, which often leaves a core idle.
    if is_wanted budget && can_count_budget; then
        finish build_budget
        start_when_idle count_budget
    fi
    # cargo has no time limit for a test.
    timeout --foreground 20m cargo test "${locked[@]}" --workspace --features arsenal-tests/heavy --profile heavy
}

# The heavy tests that do not notice how little of the processor they get.
ON_VIRTUAL_TIME='binary_id(arsenal-tests::seeds) or binary_id(arsenal-tests::splits) or binary_id(arsenal-cluster::directory)
    or (binary_id(arsenal-tests::scenarios) and not test(=real_processes_show_the_same))'

test_on_virtual_time() {
    # The deliberate defects test the simulator's checks and not the product. The long run has them.
    heavy_tests "($ON_VIRTUAL_TIME) and not test(/::every_defect_/)"
}

stage_heavy() {
    cargo_tool cargo-nextest
    finish install_readers
    # In the background, it could not set its variables.
    install_readers
    by_apt nginx:nginx-light promtool:prometheus prometheus-alertmanager:prometheus-alertmanager \
        systemd-analyze:systemd tmux:tmux ip:iproute2 go:golang-go faketime:faketime
    build_programs
    # Real nodes mostly wait, and simulated ones only compute.
    start_when_idle test_on_virtual_time
    local code=0
    heavy_tests "not package(arsenal-compiler-tests) and not ($ON_VIRTUAL_TIME)" || code=$?
    # They take longer, and the next stages leave a core idle.
    if ((code != 0)) || ! is_wanted simulated; then finish test_on_virtual_time; fi
    return "$code"
}

stage_simulated() {
    cargo_tool cargo-nextest
    finish test_on_virtual_time
}

stage_faults() {
    has_python || { skip "real nodes under faults" "Python 3.11"; return; }
    by_apt ip:iproute2 nft:nftables
    build_programs
    if ! python3 -B -c 'import sys; sys.path[0] = "tests/faults"
from rig.network import has_namespaces; sys.exit(not has_namespaces())'; then
        skip "faults with links that the kernel cuts" "root, ip and nft"
    fi
    tests/faults/run short --program "$target/heavy/arsenal"
}

stage_clients() {
    has_node && has_python || { skip "the clients" "Node.js 26 with npm, and Python 3.11 with venv"; return; }
    build_programs
    ARSENAL="$target/heavy/arsenal" clients/run python typescript
}

install_realworld_checks() {
    has_node || return 0
    clients/realworld/run install
}

stage_realworld() {
    has_node || { skip "the example realworld" "Node.js 26 with npm"; return; }
    export ARSENAL_REALWORLD="${ARSENAL_REALWORLD:-../shared/public/realworld}"
    [[ -d "$ARSENAL_REALWORLD" ]] || { skip "the example realworld" "its suite in $ARSENAL_REALWORLD"; return; }
    finish install_realworld_checks
    # Both builds write the same file, so each program is copied.
    with_whole_core build "" -p realworld
    cp "$target/heavy/conduit" "$work/conduit"
    # With the tests, the crates have the features of `build_programs`, and are not compiled again.
    in_workspace build --bin conduit --test '*'
    mkdir "$work/cluster"
    cp "$target/heavy/conduit" "$work/cluster"
    wait_for_background
    CONDUIT="$work/conduit" CONDUIT_CLUSTER="$work/cluster/conduit" clients/realworld/run
}

has_chromium() {
    [[ -n "${CHROMIUM:-}" ]] || has chromium-headless-shell || has chromium
}

stage_pages() {
    has_chromium || by_apt chromium:chromium-headless-shell chromium:fonts-dejavu-core
    has_node && has_chromium || { skip "the pages of the dashboard" "Node.js 26 with npm, and Chromium"; return; }
    install_node_modules
    build_programs
    # With the whole workspace, this program would be a node of a cluster.
    with_whole_core build "" -p realworld
    build_troubled v15,async-trait -Cdebuginfo=line-tables-only -Cstrip=none
    export ARSENAL_RACTOR_15_PROGRAM="$work/troubled"
    cp "$target/programs/debug/troubled" "$ARSENAL_RACTOR_15_PROGRAM"
    build_troubled
    export ARSENAL_ACTORS_PROGRAM="$target/programs/debug/troubled"
    # That example is the program `arsenal` with one operation of a user. The tests of `/docs` find their programs beside it.
    ARSENAL_PROGRAM="$target/heavy/custom-operation" npm run --silent --prefix dashboard/tests browser
}

stage_doc() {
    if ! has_python; then
        RUSTDOCFLAGS="-D warnings" linted in_workspace doc --no-deps
        skip "whether new public types can grow" "Python 3.11"
        return
    fi
    # It runs rustdoc, and reads the result.
    local code=0
    linted python3 -B tests/released/generator/check_new_types.py "${locked[@]}" --features arsenal-tests/heavy ||
        code=$?
    ((code == 3)) || return "$code"
    skip "whether new public types can grow" "rustdoc 1.100"
}

stage_messages() {
    cargo_tool cargo-nextest
    heavy_tests 'package(arsenal-compiler-tests)'
}

# The part of the budget that only compiles.
build_budget() {
    has python3 || return 0
    cargo build --profile budget --locked --manifest-path benches/budget/Cargo.toml
}

can_count_budget() {
    by_apt valgrind:valgrind
    has valgrind && has python3
}

count_budget() {
    benches/budget/budget.py --quick
}

stage_budget() {
    can_count_budget || { skip "the budget" "valgrind and python3"; return; }
    finish build_budget
    finish count_budget
    benches/budget/code_size.py
}

# Not part of every run: it fetches a database from GitHub, and its result changes without a commit.
stage_advisories() {
    cargo_tool cargo-deny
    cargo deny check advisories
}

stage_generators() {
    build_programs
    ARSENAL="$target/heavy/arsenal" clients/run
}

# They are a workspace of their own, so no other stage notices if they break.
stage_benches() {
    cargo check "${locked[@]}" --manifest-path benches/Cargo.toml --workspace --all-targets --target-dir "$target/benches"
}
