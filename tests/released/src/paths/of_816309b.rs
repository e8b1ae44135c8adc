//! The public paths that came with 816309b. Written by `generator/generate.py`.

use crate::any;

use arsenal_cluster::Uptime as _;
use arsenal_cluster::WallClock as _;
use arsenal_cluster::blueprint as _;
use arsenal_cluster::blueprint::BlueprintSpec as _;
use arsenal_cluster::blueprint::Child as _;
use arsenal_cluster::blueprint_catalogue as _;
use arsenal_cluster::blueprint_catalogue::BlueprintCatalogue as _;
use arsenal_cluster::blueprint_catalogue::DuplicateBlueprint as _;
use arsenal_cluster::connections as _;
use arsenal_cluster::connections::Connections as _;
use arsenal_cluster::connections::DialFailure as _;
use arsenal_cluster::connections::PathInfo as _;
use arsenal_cluster::connections::Unreached as _;
use arsenal_cluster::discovery as _;
use arsenal_cluster::discovery::ADDRESSES_MAX as _;
use arsenal_cluster::discovery::Answer as _;
use arsenal_cluster::discovery::CLUSTER_DOMAIN as _;
use arsenal_cluster::discovery::Discovery as _;
use arsenal_cluster::discovery::DiscoveryError as _;
use arsenal_cluster::discovery::DiscoveryKind as _;
use arsenal_cluster::discovery::DnsAddresses as _;
use arsenal_cluster::discovery::DnsServices as _;
use arsenal_cluster::discovery::KEPT_FOR as _;
use arsenal_cluster::discovery::Kubernetes as _;
use arsenal_cluster::discovery::LOOK_MAX as _;
use arsenal_cluster::discovery::Local as _;
use arsenal_cluster::discovery::LookError as _;
use arsenal_cluster::discovery::MULTICAST_GROUP as _;
use arsenal_cluster::discovery::Multicast as _;
use arsenal_cluster::discovery::NameServers as _;
use arsenal_cluster::discovery::SEED_FILE_BYTES_MAX as _;
use arsenal_cluster::discovery::SeedFile as _;
use arsenal_cluster::discovery::Service as _;
use arsenal_cluster::discovery::ServicePort as _;
use arsenal_cluster::discovery::Strategy as _;
use arsenal_cluster::distribution as _;
use arsenal_cluster::distribution::Distribution as _;
use arsenal_cluster::distribution::NodeLoad as _;
use arsenal_cluster::distribution::TypeSpread as _;
use arsenal_cluster::endpoint as _;
use arsenal_cluster::endpoint::CALLS_IN_FLIGHT_MAX as _;
use arsenal_cluster::endpoint::Endpoint as _;
use arsenal_cluster::endpoint::Handler as _;
use arsenal_cluster::endpoint::Incoming as _;
use arsenal_cluster::endpoint::MISSED_MAX as _;
use arsenal_cluster::endpoint::PING_EVERY as _;
use arsenal_cluster::endpoint::PeerState as _;
use arsenal_cluster::endpoint::SERVED_MAX as _;
use arsenal_cluster::endpoint::STREAMS_OPENED_MAX as _;
use arsenal_cluster::endpoint::STREAMS_SERVED_MAX as _;
use arsenal_cluster::endpoint::STREAM_BYTES_MAX as _;
use arsenal_cluster::endpoint::STREAM_ITEMS_MAX as _;
use arsenal_cluster::endpoint::SUSPECT_AFTER as _;
use arsenal_cluster::endpoint::UNREAD_BYTES_MAX as _;
use arsenal_cluster::instrument as _;
use arsenal_cluster::instrument::CountedFactory as _;
use arsenal_cluster::instrument::FactoryCounters as _;
use arsenal_cluster::instrument::Instrumented as _;
use arsenal_cluster::instrument::InstrumentedLocal as _;
use arsenal_cluster::instrument::SpawnInstrumented as _;
use arsenal_cluster::instrument::SpawnInstrumentedLocal as _;
use arsenal_cluster::instrument::Spawned as _;
use arsenal_cluster::instrument::SpawnedInstantly as _;
use arsenal_cluster::membership as _;
use arsenal_cluster::membership::Change as _;
use arsenal_cluster::membership::Chitchat as _;
use arsenal_cluster::membership::ClusterEvent as _;
use arsenal_cluster::membership::EVENTS_MAX as _;
use arsenal_cluster::membership::Electorate as _;
use arsenal_cluster::membership::EventFilter as _;
use arsenal_cluster::membership::EventId as _;
use arsenal_cluster::membership::EventKind as _;
use arsenal_cluster::membership::EventLog as _;
use arsenal_cluster::membership::Evidence as _;
use arsenal_cluster::membership::Gossip as _;
use arsenal_cluster::membership::Heard as _;
use arsenal_cluster::membership::InvalidEventId as _;
use arsenal_cluster::membership::Judgement as _;
use arsenal_cluster::membership::LEASE as _;
use arsenal_cluster::membership::ListId as _;
use arsenal_cluster::membership::MemberState as _;
use arsenal_cluster::membership::Members as _;
use arsenal_cluster::membership::Missed as _;
use arsenal_cluster::membership::NeverTold as _;
use arsenal_cluster::membership::NodeCard as _;
use arsenal_cluster::membership::NodeFacts as _;
use arsenal_cluster::membership::NotTakenIn as _;
use arsenal_cluster::membership::PathState as _;
use arsenal_cluster::membership::ProcessCounts as _;
use arsenal_cluster::membership::Resources as _;
use arsenal_cluster::membership::Role as _;
use arsenal_cluster::membership::STABLE_AFTER as _;
use arsenal_cluster::membership::Sighting as _;
use arsenal_cluster::membership::Split as _;
use arsenal_cluster::membership::VALUE_BYTES_MAX as _;
use arsenal_cluster::membership::VOTERS_MAX as _;
use arsenal_cluster::membership::VoterConfig as _;
use arsenal_cluster::membership::VoterStore as _;
use arsenal_cluster::membership::watch_events as _;
use arsenal_cluster::message as _;
only!(macro arsenal_cluster::message::ArsenalMessage);
only!(type arsenal_cluster::message::ArsenalMessage);
use arsenal_cluster::message::ArsenalState as _;
use arsenal_cluster::message::CallFn as _;
use arsenal_cluster::message::ENCODED_BYTES_MAX as _;
use arsenal_cluster::message::EncodeError as _;
use arsenal_cluster::message::MessageError as _;
use arsenal_cluster::message::MessageJson as _;
use arsenal_cluster::message::MessageSpec as _;
use arsenal_cluster::message::Reply as _;
use arsenal_cluster::message::SchemaOf as _;
use arsenal_cluster::message::SendFn as _;
use arsenal_cluster::message::StateError as _;
use arsenal_cluster::message::StateSpec as _;
use arsenal_cluster::message::VariantJson as _;
use arsenal_cluster::message::VariantSpec as _;
use arsenal_cluster::message::message_spec as _;
use arsenal_cluster::message::state_spec as _;
use arsenal_cluster::network as _;
use arsenal_cluster::network::Attempt as _;
use arsenal_cluster::network::DATAGRAM_BYTES_MAX as _;
use arsenal_cluster::network::DatagramKey as _;
use arsenal_cluster::network::DatagramKeys as _;
use arsenal_cluster::network::DialError as _;
use arsenal_cluster::network::Down as _;
use arsenal_cluster::network::DroppedDatagrams as _;
use arsenal_cluster::network::FRAME_BYTES_MAX as _;
use arsenal_cluster::network::InvalidPeerId as _;
use arsenal_cluster::network::Network as _;
use arsenal_cluster::network::Peer as _;
use arsenal_cluster::network::PeerId as _;
use arsenal_cluster::network::Refusals as _;
use arsenal_cluster::network::RefusedConnections as _;
use arsenal_cluster::network::SendError as _;
use arsenal_cluster::network::Sink as _;
use arsenal_cluster::network::WantedPeer as _;
use arsenal_cluster::network::ractor as _;
use arsenal_cluster::network::ractor::ClusterSecret as _;
use arsenal_cluster::network::ractor::ClusterTls as _;
use arsenal_cluster::network::ractor::OpenError as _;
use arsenal_cluster::network::ractor::RactorConfig as _;
use arsenal_cluster::network::ractor::RactorNetwork as _;
use arsenal_cluster::network::ractor::SessionServer as _;
use arsenal_cluster::network::ractor::TlsError as _;
use arsenal_cluster::network::sim as _;
use arsenal_cluster::network::sim::DELAY_MIN as _;
use arsenal_cluster::network::sim::Delivery as _;
use arsenal_cluster::network::sim::LinkConditions as _;
use arsenal_cluster::network::sim::SimNetwork as _;
use arsenal_cluster::network::sim::Traffic as _;
use arsenal_cluster::network::sim::Wires as _;
use arsenal_cluster::node as _;
use arsenal_cluster::node::Node as _;
use arsenal_cluster::node::NodeBuilder as _;
use arsenal_cluster::node::NodeRuntime as _;
use arsenal_cluster::node::NotElected as _;
use arsenal_cluster::node::RuntimeExt as _;
use arsenal_cluster::node::SpawnError as _;
use arsenal_cluster::node::StartError as _;
use arsenal_cluster::partitions as _;
use arsenal_cluster::partitions::Contradiction as _;
use arsenal_cluster::partitions::GoneMember as _;
use arsenal_cluster::partitions::Look as _;
use arsenal_cluster::partitions::NodeVerdict as _;
use arsenal_cluster::partitions::Pair as _;
use arsenal_cluster::partitions::Partitions as _;
use arsenal_cluster::partitions::Sight as _;
use arsenal_cluster::prelude as _;
only!(macro arsenal_cluster::prelude::ArsenalMessage);
only!(type arsenal_cluster::prelude::ArsenalMessage);
use arsenal_cluster::prelude::ArsenalState as _;
use arsenal_cluster::prelude::Child as _;
use arsenal_cluster::prelude::Cursor as _;
use arsenal_cluster::prelude::Event as _;
use arsenal_cluster::prelude::FanOut as _;
use arsenal_cluster::prelude::Instrumented as _;
use arsenal_cluster::prelude::NodeAnswer as _;
use arsenal_cluster::prelude::NodeContext as _;
use arsenal_cluster::prelude::NodeName as _;
only!(macro arsenal_cluster::prelude::OperationError);
only!(type arsenal_cluster::prelude::OperationError);
use arsenal_cluster::prelude::Page as _;
use arsenal_cluster::prelude::Parameters as _;
use arsenal_cluster::prelude::SpawnInstrumented as _;
use arsenal_cluster::prelude::SpawnInstrumentedLocal as _;
use arsenal_cluster::prelude::blueprint as _;
use arsenal_cluster::prelude::operation as _;
use arsenal_cluster::process as _;
use arsenal_cluster::process::Ancestor as _;
use arsenal_cluster::process::AnyJson as _;
use arsenal_cluster::process::Elsewhere as _;
use arsenal_cluster::process::EndMode as _;
use arsenal_cluster::process::EndRequest as _;
use arsenal_cluster::process::FailureQuery as _;
use arsenal_cluster::process::GroupName as _;
use arsenal_cluster::process::GroupPlace as _;
use arsenal_cluster::process::GroupQuery as _;
use arsenal_cluster::process::HandlerTimes as _;
use arsenal_cluster::process::Handling as _;
use arsenal_cluster::process::Health as _;
use arsenal_cluster::process::HealthStatus as _;
use arsenal_cluster::process::InvalidProcessAddress as _;
use arsenal_cluster::process::InvalidProcessId as _;
use arsenal_cluster::process::InvalidProcessName as _;
use arsenal_cluster::process::MeasureMode as _;
use arsenal_cluster::process::MessageInfo as _;
use arsenal_cluster::process::MessageMode as _;
use arsenal_cluster::process::MessageOutcome as _;
use arsenal_cluster::process::MessageRequest as _;
use arsenal_cluster::process::NameTaken as _;
use arsenal_cluster::process::NamedProcess as _;
use arsenal_cluster::process::Names as _;
use arsenal_cluster::process::NodeRanking as _;
use arsenal_cluster::process::Omission as _;
use arsenal_cluster::process::OmittedBy as _;
use arsenal_cluster::process::Order as _;
use arsenal_cluster::process::Pattern as _;
use arsenal_cluster::process::Position as _;
use arsenal_cluster::process::Process as _;
use arsenal_cluster::process::ProcessAddress as _;
use arsenal_cluster::process::ProcessCounters as _;
use arsenal_cluster::process::ProcessDetail as _;
use arsenal_cluster::process::ProcessEnd as _;
use arsenal_cluster::process::ProcessFailure as _;
use arsenal_cluster::process::ProcessGroup as _;
use arsenal_cluster::process::ProcessId as _;
use arsenal_cluster::process::ProcessKind as _;
use arsenal_cluster::process::ProcessMeasure as _;
use arsenal_cluster::process::ProcessName as _;
use arsenal_cluster::process::ProcessPause as _;
use arsenal_cluster::process::ProcessPlan as _;
use arsenal_cluster::process::ProcessQuery as _;
use arsenal_cluster::process::ProcessRestart as _;
use arsenal_cluster::process::ProcessStart as _;
use arsenal_cluster::process::ProcessState as _;
use arsenal_cluster::process::ProcessStatus as _;
use arsenal_cluster::process::ProcessTable as _;
use arsenal_cluster::process::Rank as _;
use arsenal_cluster::process::RankUnit as _;
use arsenal_cluster::process::Ranked as _;
use arsenal_cluster::process::Rates as _;
use arsenal_cluster::process::SortKey as _;
use arsenal_cluster::process::SortedBy as _;
use arsenal_cluster::process::Sorting as _;
use arsenal_cluster::process::Standing as _;
use arsenal_cluster::process::StartRequest as _;
use arsenal_cluster::process::StartedFrom as _;
use arsenal_cluster::process::SupervisedProcess as _;
use arsenal_cluster::process::SupervisionTrees as _;
use arsenal_cluster::process::TreesQuery as _;
use arsenal_cluster::process::detail as _;
use arsenal_cluster::process::end as _;
use arsenal_cluster::process::measure as _;
use arsenal_cluster::process::merge_rankings as _;
use arsenal_cluster::process::message as _;
use arsenal_cluster::process::pause as _;
use arsenal_cluster::process::plan_start as _;
use arsenal_cluster::process::refuse_nobody as _;
use arsenal_cluster::process::restart as _;
use arsenal_cluster::process::resume as _;
use arsenal_cluster::process::start as _;
use arsenal_cluster::process::state as _;
use arsenal_cluster::resolution as _;
use arsenal_cluster::resolution::Resolution as _;
use arsenal_cluster::resolution::VoterList as _;
use arsenal_cluster::resolution::VotersRefused as _;
use arsenal_cluster::sandbox as _;
use arsenal_cluster::sandbox::CHILDREN_MAX as _;
use arsenal_cluster::sandbox::COUNT_MAX as _;
use arsenal_cluster::sandbox::ChildRequest as _;
use arsenal_cluster::sandbox::Count as _;
use arsenal_cluster::sandbox::InvalidSandboxId as _;
use arsenal_cluster::sandbox::PROCESSES_MAX as _;
use arsenal_cluster::sandbox::PlacementStrategy as _;
use arsenal_cluster::sandbox::Records as _;
use arsenal_cluster::sandbox::SANDBOXES_MAX as _;
use arsenal_cluster::sandbox::Sandbox as _;
use arsenal_cluster::sandbox::SandboxDeleted as _;
use arsenal_cluster::sandbox::SandboxId as _;
use arsenal_cluster::sandbox::SandboxRequest as _;
use arsenal_cluster::sandbox::Share as _;
use arsenal_cluster::sandbox::ShareChild as _;
use arsenal_cluster::sandbox::ShareRequest as _;
use arsenal_cluster::sandbox::ShareStarted as _;
use arsenal_cluster::sandbox::ShareState as _;
use arsenal_cluster::sandbox::ShareStopped as _;
use arsenal_cluster::sandbox::Shares as _;
use arsenal_cluster::sandbox::create as _;
use arsenal_cluster::sandbox::delete as _;
use arsenal_cluster::sandbox::start_share as _;
use arsenal_cluster::sandbox::stop_share as _;
use arsenal_cluster::simulation as _;
use arsenal_cluster::simulation::Links as _;
use arsenal_cluster::simulation::MakeNode as _;
use arsenal_cluster::simulation::Place as _;
use arsenal_cluster::simulation::SimulatedCluster as _;
use arsenal_cluster::simulation::TURN as _;
use arsenal_cluster::simulation::World as _;
use arsenal_cluster::simulation::ended as _;
use arsenal_cluster::simulation::live as _;
use arsenal_cluster::simulation::live::Addressed as _;
use arsenal_cluster::simulation::live::ClockStatus as _;
use arsenal_cluster::simulation::live::EndedSimulation as _;
use arsenal_cluster::simulation::live::LinkSettings as _;
use arsenal_cluster::simulation::live::LinkStatus as _;
use arsenal_cluster::simulation::live::MakeBuilder as _;
use arsenal_cluster::simulation::live::NODES_MAX as _;
use arsenal_cluster::simulation::live::Obstacle as _;
use arsenal_cluster::simulation::live::SEED_MAX as _;
use arsenal_cluster::simulation::live::SPEED_MAX as _;
use arsenal_cluster::simulation::live::SPEED_MIN as _;
use arsenal_cluster::simulation::live::STEP_MS_MAX as _;
use arsenal_cluster::simulation::live::SimulatedNode as _;
use arsenal_cluster::simulation::live::SimulatedState as _;
use arsenal_cluster::simulation::live::Simulation as _;
use arsenal_cluster::simulation::live::SimulationError as _;
use arsenal_cluster::simulation::live::SimulationPlan as _;
use arsenal_cluster::simulation::live::SimulationStatus as _;
use arsenal_cluster::simulation::live::Simulations as _;
use arsenal_cluster::simulation::live::Split as _;
use arsenal_cluster::simulation::live::Stepped as _;
use arsenal_cluster::topology as _;
use arsenal_cluster::topology::Connection as _;
use arsenal_cluster::topology::NodeInfo as _;
use arsenal_cluster::topology::PartitionSide as _;
use arsenal_cluster::topology::RegistryInfo as _;
use arsenal_cluster::topology::Topology as _;
use arsenal_cluster::topology::node_info as _;
use arsenal_cluster::topology::topology as _;
use arsenal_cluster::trace as _;
use arsenal_cluster::trace::ChromeEvent as _;
use arsenal_cluster::trace::ChromeMetadata as _;
use arsenal_cluster::trace::ChromeTrace as _;
use arsenal_cluster::trace::DURATION_MS_DEFAULT as _;
use arsenal_cluster::trace::DURATION_MS_MAX as _;
use arsenal_cluster::trace::EVENTS_DEFAULT as _;
use arsenal_cluster::trace::EVENTS_MAX as _;
use arsenal_cluster::trace::InvalidSessionId as _;
use arsenal_cluster::trace::InvalidTypePattern as _;
use arsenal_cluster::trace::MESSAGES_MAX as _;
use arsenal_cluster::trace::MESSAGE_CHARS_MAX as _;
use arsenal_cluster::trace::NodeSession as _;
use arsenal_cluster::trace::SAMPLING_MIN as _;
use arsenal_cluster::trace::SessionEnd as _;
use arsenal_cluster::trace::SessionId as _;
use arsenal_cluster::trace::SessionShare as _;
use arsenal_cluster::trace::Sessions as _;
use arsenal_cluster::trace::ShareEvents as _;
use arsenal_cluster::trace::TraceEvent as _;
use arsenal_cluster::trace::TraceEvents as _;
use arsenal_cluster::trace::TraceKind as _;
use arsenal_cluster::trace::TracePlan as _;
use arsenal_cluster::trace::TraceSession as _;
use arsenal_cluster::trace::Traced as _;
use arsenal_cluster::trace::TypePattern as _;
use arsenal_cluster::trace::chrome as _;
use arsenal_cluster::trace::in_context as _;
use arsenal_cluster::trace::merge_sessions as _;
use arsenal_cluster::trace::order as _;
only!(macro arsenal_core::OperationError);
only!(type arsenal_core::OperationError);
use arsenal_core::Parameters as _;
use arsenal_core::answer as _;
use arsenal_core::answer::Cursor as _;
use arsenal_core::answer::DRY_RUN_MEDIA_TYPE as _;
use arsenal_core::answer::DryRun as _;
use arsenal_core::answer::DryRunNode as _;
use arsenal_core::answer::DryRunPartition as _;
use arsenal_core::answer::EVENTS_MEDIA_TYPE as _;
use arsenal_core::answer::Emitted as _;
use arsenal_core::answer::EncodedEvent as _;
use arsenal_core::answer::Event as _;
use arsenal_core::answer::EventStream as _;
use arsenal_core::answer::FanOut as _;
use arsenal_core::answer::Gather as _;
use arsenal_core::answer::GatherFn as _;
use arsenal_core::answer::JSON_MEDIA_TYPE as _;
use arsenal_core::answer::NodeAnswer as _;
use arsenal_core::answer::NodeCount as _;
use arsenal_core::answer::NodeEvent as _;
use arsenal_core::answer::Page as _;
use arsenal_core::answer::RawAnswer as _;
use arsenal_core::answer::Reply as _;
use arsenal_core::answer::Stream as _;
use arsenal_core::arguments as _;
use arsenal_core::arguments::Arguments as _;
use arsenal_core::arguments::HttpArguments as _;
use arsenal_core::arguments::OwnedArguments as _;
use arsenal_core::authorize as _;
use arsenal_core::authorize::authorize as _;
use arsenal_core::blueprint as _;
use arsenal_core::call as _;
use arsenal_core::call::Answer as _;
use arsenal_core::call::Gathering as _;
use arsenal_core::call::Operation as _;
use arsenal_core::call::State as _;
use arsenal_core::call::StateOf as _;
use arsenal_core::call::States as _;
use arsenal_core::call::check as _;
use arsenal_core::call::error_cases as _;
use arsenal_core::call::gathered as _;
use arsenal_core::call::gathered_schema as _;
use arsenal_core::call::has_state as _;
use arsenal_core::call::output_schema as _;
use arsenal_core::call::rehearsal as _;
use arsenal_core::call::state_name as _;
use arsenal_core::call::unary as _;
use arsenal_core::context as _;
use arsenal_core::context::Invocation as _;
use arsenal_core::context::NodeContext as _;
use arsenal_core::context::NodeParts as _;
use arsenal_core::context::Services as _;
use arsenal_core::decode as _;
use arsenal_core::decode::ItemsValue as _;
use arsenal_core::decode::LengthValue as _;
use arsenal_core::decode::Misread as _;
use arsenal_core::decode::Numeric as _;
use arsenal_core::decode::Parameters as _;
use arsenal_core::decode::PatternValue as _;
use arsenal_core::decode::RangeValue as _;
use arsenal_core::decode::Subject as _;
use arsenal_core::decode::UnknownNames as _;
use arsenal_core::decode::decode as _;
use arsenal_core::decode::decode_for as _;
use arsenal_core::decode::read_value as _;
use arsenal_core::dispatch as _;
use arsenal_core::dispatch::Answered as _;
use arsenal_core::dispatch::Dispatching as _;
use arsenal_core::dispatch::dispatch as _;
use arsenal_core::duration as _;
use arsenal_core::duration::milliseconds as _;
use arsenal_core::envelope as _;
use arsenal_core::envelope::Envelope as _;
use arsenal_core::envelope::EnvelopeError as _;
use arsenal_core::envelope::StreamItem as _;
use arsenal_core::envelope::WIRE_VERSION as _;
use arsenal_core::envelope::decode_answer as _;
use arsenal_core::envelope::encode_answer as _;
use arsenal_core::envelope::encode_stream as _;
use arsenal_core::envelope::schema_digest as _;
use arsenal_core::error as _;
use arsenal_core::error::Code as _;
use arsenal_core::error::ErrorCases as _;
use arsenal_core::error::Failure as _;
use arsenal_core::error::InvalidInput as _;
only!(macro arsenal_core::error::OperationError);
only!(type arsenal_core::error::OperationError);
use arsenal_core::error::PROBLEM_MEDIA_TYPE as _;
use arsenal_core::error::Problem as _;
use arsenal_core::error::Violation as _;
use arsenal_core::error::ViolationPlace as _;
use arsenal_core::execution as _;
use arsenal_core::execution::Execution as _;
use arsenal_core::execution::execute as _;
use arsenal_core::headers as _;
use arsenal_core::headers::API_VERSION as _;
use arsenal_core::headers::DEADLINE_MS as _;
use arsenal_core::headers::DEPRECATION as _;
use arsenal_core::headers::DRY_RUN as _;
use arsenal_core::headers::IDEMPOTENCY_KEY as _;
use arsenal_core::headers::IDEMPOTENCY_REPLAYED as _;
use arsenal_core::headers::LAST_EVENT_ID as _;
use arsenal_core::headers::MODE as _;
use arsenal_core::headers::NODE as _;
use arsenal_core::headers::PARTIAL as _;
use arsenal_core::headers::REQUEST_ID as _;
use arsenal_core::headers::RETRY_AFTER as _;
use arsenal_core::headers::STALE as _;
use arsenal_core::headers::SUNSET as _;
use arsenal_core::hooks as _;
use arsenal_core::hooks::HookError as _;
use arsenal_core::hooks::Hooks as _;
use arsenal_core::hooks::Outcome as _;
use arsenal_core::hooks::Scope as _;
use arsenal_core::http as _;
use arsenal_core::http::NotFound as _;
use arsenal_core::http::Refusal as _;
use arsenal_core::http::documents_router as _;
use arsenal_core::http::drain as _;
use arsenal_core::http::metrics_router as _;
use arsenal_core::http::not_found_service as _;
use arsenal_core::http::problem_event as _;
use arsenal_core::http::router as _;
use arsenal_core::http::routes as _;
use arsenal_core::limits as _;
use arsenal_core::limits::BODY_BYTES_MAX as _;
use arsenal_core::limits::BODY_DRAIN_BYTES_MAX as _;
use arsenal_core::limits::BODY_READ_MAX as _;
use arsenal_core::limits::EVENT_BYTES_MAX as _;
use arsenal_core::limits::EVENT_ID_BYTES_MAX as _;
use arsenal_core::limits::FAILURES_LISTED_MAX as _;
use arsenal_core::limits::FAN_OUT_IN_FLIGHT_MAX as _;
use arsenal_core::limits::HEARTBEAT_AFTER as _;
use arsenal_core::limits::IDEMPOTENCY_BYTES_MAX as _;
use arsenal_core::limits::IDEMPOTENCY_KEPT as _;
use arsenal_core::limits::IDEMPOTENCY_KEYS_MAX as _;
use arsenal_core::limits::IDEMPOTENCY_KEY_LENGTH_MAX as _;
use arsenal_core::limits::INVOKE_MARGIN_MAX as _;
use arsenal_core::limits::MERGED_EVENT_ID_BYTES_MAX as _;
use arsenal_core::limits::PAGE_ROUNDS_MAX as _;
use arsenal_core::limits::STREAMS_MAX as _;
use arsenal_core::limits::STREAM_TIME as _;
use arsenal_core::limits::SUGGESTIONS_MAX as _;
use arsenal_core::limits::TIMEOUT_DEFAULT as _;
use arsenal_core::limits::VIOLATIONS_LISTED_MAX as _;
use arsenal_core::membership as _;
use arsenal_core::membership::Alone as _;
use arsenal_core::membership::CallError as _;
use arsenal_core::membership::Cluster as _;
use arsenal_core::membership::Member as _;
use arsenal_core::membership::MembershipView as _;
use arsenal_core::membership::Mode as _;
use arsenal_core::membership::Named as _;
use arsenal_core::membership::NodeStatus as _;
use arsenal_core::membership::PeerStream as _;
use arsenal_core::membership::Quorum as _;
use arsenal_core::membership::Ran as _;
use arsenal_core::membership::Verdict as _;
use arsenal_core::name as _;
use arsenal_core::name::InvalidNodeName as _;
use arsenal_core::name::NodeName as _;
use arsenal_core::openapi as _;
use arsenal_core::openapi::CHECKS_ITSELF as _;
use arsenal_core::openapi::document as _;
use arsenal_core::openapi::document_3_0 as _;
use arsenal_core::openapi::input_schema as _;
use arsenal_core::openapi::output_schema as _;
use arsenal_core::openapi::parameters_schema as _;
use arsenal_core::openapi::read_schema as _;
use arsenal_core::openapi::written_schema as _;
use arsenal_core::operation as _;
use arsenal_core::operations as _;
use arsenal_core::partition as _;
use arsenal_core::partition::admit as _;
use arsenal_core::partition::is_stale as _;
use arsenal_core::partition::refusal as _;
use arsenal_core::pattern as _;
use arsenal_core::pattern::Pattern as _;
use arsenal_core::prelude as _;
use arsenal_core::prelude::Cursor as _;
use arsenal_core::prelude::Event as _;
use arsenal_core::prelude::FanOut as _;
use arsenal_core::prelude::NodeAnswer as _;
use arsenal_core::prelude::NodeContext as _;
use arsenal_core::prelude::NodeName as _;
only!(macro arsenal_core::prelude::OperationError);
only!(type arsenal_core::prelude::OperationError);
use arsenal_core::prelude::Page as _;
use arsenal_core::prelude::Parameters as _;
use arsenal_core::prelude::operation as _;
use arsenal_core::principal as _;
use arsenal_core::principal::Principal as _;
use arsenal_core::principal::Role as _;
use arsenal_core::registry as _;
use arsenal_core::registry::OWN_PATHS as _;
use arsenal_core::registry::Registry as _;
use arsenal_core::registry::RegistryError as _;
use arsenal_core::registry::TooNew as _;
use arsenal_core::request_id as _;
use arsenal_core::request_id::RequestId as _;
use arsenal_core::schemars as _;
use arsenal_core::serde as _;
use arsenal_core::spec as _;
use arsenal_core::spec::Access as _;
use arsenal_core::spec::Answers as _;
use arsenal_core::spec::CallFn as _;
use arsenal_core::spec::Date as _;
use arsenal_core::spec::ErrorCase as _;
use arsenal_core::spec::Limits as _;
use arsenal_core::spec::Location as _;
use arsenal_core::spec::Method as _;
use arsenal_core::spec::Number as _;
use arsenal_core::spec::OperationSpec as _;
use arsenal_core::spec::Parameter as _;
use arsenal_core::spec::Partition as _;
use arsenal_core::spec::Rate as _;
use arsenal_core::spec::RehearseFn as _;
use arsenal_core::spec::Rehearsing as _;
use arsenal_core::spec::Require as _;
use arsenal_core::spec::Rule as _;
use arsenal_core::spec::Source as _;
use arsenal_core::spec::StateRequirement as _;
use arsenal_core::spec::Target as _;
use arsenal_core::spec::Version as _;
use arsenal_core::spec::Versions as _;
use arsenal_core::streaming as _;
use arsenal_core::streaming::Item as _;
use arsenal_core::streaming::streaming as _;
use arsenal_core::streaming::streaming_at_once as _;
use arsenal_core::target as _;
use arsenal_core::target::Addressed as _;
use arsenal_core::target::choose as _;
use arsenal_core::telemetry as _;
use arsenal_core::telemetry::MetricsFormat as _;
use arsenal_core::telemetry::SpanId as _;
use arsenal_core::telemetry::TraceContext as _;
use arsenal_core::telemetry::TraceId as _;
use arsenal_core::telemetry::locate_panics as _;
use arsenal_core::telemetry::metrics as _;
use arsenal_core::telemetry::refused as _;
use arsenal_core::testing as _;
use arsenal_core::testing::Outcome as _;
use arsenal_core::testing::TestNode as _;
use arsenal_core::testing::call as _;
use arsenal_core::testing::node as _;
use arsenal_core::versions as _;
use arsenal_core::versions::InvalidVersion as _;
use arsenal_macros::ArsenalMessage as _;
use arsenal_macros::ArsenalState as _;
use arsenal_macros::OperationError as _;
use arsenal_macros::Parameters as _;
use arsenal_macros::blueprint as _;
use arsenal_macros::operation as _;
use arsenal_operations::blueprints as _;
use arsenal_operations::blueprints::BlueprintDetail as _;
use arsenal_operations::blueprints::BlueprintInfo as _;
use arsenal_operations::blueprints::inspect as _;
use arsenal_operations::blueprints::inspect::inspect_blueprint as _;
use arsenal_operations::blueprints::list as _;
use arsenal_operations::blueprints::list::list_blueprints as _;
use arsenal_operations::cluster as _;
use arsenal_operations::cluster::connections as _;
use arsenal_operations::cluster::connections::connections as _;
use arsenal_operations::cluster::distribution as _;
use arsenal_operations::cluster::distribution::distribution as _;
use arsenal_operations::cluster::events as _;
use arsenal_operations::cluster::events::events as _;
use arsenal_operations::cluster::failures as _;
use arsenal_operations::cluster::failures::process_failures as _;
use arsenal_operations::cluster::mode as _;
use arsenal_operations::cluster::mode::ClusterMode as _;
use arsenal_operations::cluster::mode::set as _;
use arsenal_operations::cluster::mode::set::set_mode as _;
use arsenal_operations::cluster::mode::show as _;
use arsenal_operations::cluster::mode::show::show_mode as _;
use arsenal_operations::cluster::nodes as _;
use arsenal_operations::cluster::nodes::describe as _;
use arsenal_operations::cluster::nodes::describe::KnownMember as _;
use arsenal_operations::cluster::nodes::describe::SelfDescription as _;
use arsenal_operations::cluster::nodes::describe::describe_node as _;
use arsenal_operations::cluster::nodes::inspect as _;
use arsenal_operations::cluster::nodes::inspect::LastSaid as _;
use arsenal_operations::cluster::nodes::inspect::NodeDetail as _;
use arsenal_operations::cluster::nodes::inspect::SeenNode as _;
use arsenal_operations::cluster::nodes::inspect::inspect_node as _;
use arsenal_operations::cluster::nodes::process_plans as _;
use arsenal_operations::cluster::nodes::process_plans::plan_process_on as _;
use arsenal_operations::cluster::nodes::processes as _;
use arsenal_operations::cluster::nodes::processes::start_process_on as _;
use arsenal_operations::cluster::nodes::sandbox_shares as _;
use arsenal_operations::cluster::nodes::sandbox_shares::start_share as _;
use arsenal_operations::cluster::nodes::sandbox_shares::stop_share as _;
use arsenal_operations::cluster::nodes::sandboxes as _;
use arsenal_operations::cluster::nodes::sandboxes::delete_owned as _;
use arsenal_operations::cluster::nodes::sandboxes::inspect_owned as _;
use arsenal_operations::cluster::partitions as _;
use arsenal_operations::cluster::partitions::resolve as _;
use arsenal_operations::cluster::partitions::resolve::resolve_partition as _;
use arsenal_operations::cluster::partitions::show as _;
use arsenal_operations::cluster::partitions::show::partitions as _;
use arsenal_operations::cluster::processes as _;
use arsenal_operations::cluster::processes::find as _;
use arsenal_operations::cluster::processes::find::find_processes as _;
use arsenal_operations::cluster::processes::list as _;
use arsenal_operations::cluster::processes::list::list_processes as _;
use arsenal_operations::cluster::sandboxes as _;
use arsenal_operations::cluster::sandboxes::create as _;
use arsenal_operations::cluster::sandboxes::create::create_sandbox as _;
use arsenal_operations::cluster::sandboxes::delete as _;
use arsenal_operations::cluster::sandboxes::delete::delete_sandbox as _;
use arsenal_operations::cluster::sandboxes::inspect as _;
use arsenal_operations::cluster::sandboxes::inspect::inspect_sandbox as _;
use arsenal_operations::cluster::sandboxes::list as _;
use arsenal_operations::cluster::sandboxes::list::list_sandboxes as _;
use arsenal_operations::cluster::status as _;
use arsenal_operations::cluster::status::ClusterStatus as _;
use arsenal_operations::cluster::status::status as _;
use arsenal_operations::cluster::supervision_trees as _;
use arsenal_operations::cluster::supervision_trees::supervisor_trees as _;
use arsenal_operations::cluster::topology as _;
use arsenal_operations::cluster::topology::topology as _;
use arsenal_operations::groups as _;
use arsenal_operations::groups::list as _;
use arsenal_operations::groups::list::list_groups as _;
use arsenal_operations::horde as _;
use arsenal_operations::horde::registry as _;
use arsenal_operations::horde::registry::RegisteredName as _;
use arsenal_operations::horde::registry::list_registry as _;
use arsenal_operations::operations as _;
use arsenal_operations::operations::OperationDetail as _;
use arsenal_operations::operations::OperationErrorCase as _;
use arsenal_operations::operations::OperationInfo as _;
use arsenal_operations::operations::OperationLimits as _;
use arsenal_operations::operations::OperationRate as _;
use arsenal_operations::operations::inspect as _;
use arsenal_operations::operations::inspect::inspect_operation as _;
use arsenal_operations::operations::list as _;
use arsenal_operations::operations::list::list_operations as _;
use arsenal_operations::processes as _;
use arsenal_operations::processes::inspect as _;
use arsenal_operations::processes::inspect::inspect_process as _;
use arsenal_operations::processes::measure as _;
use arsenal_operations::processes::measure::measure_process as _;
use arsenal_operations::processes::message as _;
use arsenal_operations::processes::message::message_process as _;
use arsenal_operations::processes::pause as _;
use arsenal_operations::processes::pause::pause_process as _;
use arsenal_operations::processes::restart as _;
use arsenal_operations::processes::restart::restart_process as _;
use arsenal_operations::processes::resume as _;
use arsenal_operations::processes::resume::resume_process as _;
use arsenal_operations::processes::start as _;
use arsenal_operations::processes::start::start_process as _;
use arsenal_operations::processes::state as _;
use arsenal_operations::processes::state::process_state as _;
use arsenal_operations::processes::stop as _;
use arsenal_operations::processes::stop::stop_process as _;
use arsenal_operations::processes::trace as _;
use arsenal_operations::processes::trace::trace_process as _;
use arsenal_operations::simulation as _;
use arsenal_operations::simulation::SimulatedLinks as _;
use arsenal_operations::simulation::clock as _;
use arsenal_operations::simulation::clock::pause as _;
use arsenal_operations::simulation::clock::pause::pause_clock as _;
use arsenal_operations::simulation::clock::resume as _;
use arsenal_operations::simulation::clock::resume::resume_clock as _;
use arsenal_operations::simulation::clock::speed as _;
use arsenal_operations::simulation::clock::speed::set_speed as _;
use arsenal_operations::simulation::clock::step as _;
use arsenal_operations::simulation::clock::step::step_clock as _;
use arsenal_operations::simulation::create as _;
use arsenal_operations::simulation::create::create_simulation as _;
use arsenal_operations::simulation::delete as _;
use arsenal_operations::simulation::delete::delete_simulation as _;
use arsenal_operations::simulation::inspect as _;
use arsenal_operations::simulation::inspect::SimulationReport as _;
use arsenal_operations::simulation::inspect::inspect_simulation as _;
use arsenal_operations::simulation::links as _;
use arsenal_operations::simulation::links::LinkParameters as _;
use arsenal_operations::simulation::links::set_links as _;
use arsenal_operations::simulation::nodes as _;
use arsenal_operations::simulation::nodes::fail as _;
use arsenal_operations::simulation::nodes::fail::fail_node as _;
use arsenal_operations::simulation::nodes::freeze as _;
use arsenal_operations::simulation::nodes::freeze::freeze_node as _;
use arsenal_operations::simulation::nodes::recover as _;
use arsenal_operations::simulation::nodes::recover::recover_node as _;
use arsenal_operations::simulation::nodes::thaw as _;
use arsenal_operations::simulation::nodes::thaw::thaw_node as _;
use arsenal_operations::simulation::partitions as _;
use arsenal_operations::simulation::partitions::create as _;
use arsenal_operations::simulation::partitions::create::create_partition as _;
use arsenal_operations::simulation::partitions::heal as _;
use arsenal_operations::simulation::partitions::heal::heal_partitions as _;
use arsenal_operations::supervisors as _;
use arsenal_operations::supervisors::list as _;
use arsenal_operations::supervisors::list::list_supervisors as _;
use arsenal_operations::traces as _;
use arsenal_operations::traces::Encoded as _;
use arsenal_operations::traces::TraceOnNodes as _;
use arsenal_operations::traces::TraceOptions as _;
use arsenal_operations::traces::create as _;
use arsenal_operations::traces::create::create_trace as _;
use arsenal_operations::traces::delete as _;
use arsenal_operations::traces::delete::delete_trace as _;
use arsenal_operations::traces::events as _;
use arsenal_operations::traces::events::trace_events as _;
use arsenal_operations::traces::export as _;
use arsenal_operations::traces::export::TraceExport as _;
use arsenal_operations::traces::export::TraceFormat as _;
use arsenal_operations::traces::export::export_trace as _;
use arsenal_operations::traces::inspect as _;
use arsenal_operations::traces::inspect::inspect_trace as _;
use arsenal_operations::traces::list as _;
use arsenal_operations::traces::list::list_traces as _;
use arsenal_operations::traces::shares as _;
use arsenal_operations::traces::shares::end_shares as _;
use arsenal_operations::traces::shares::find_shares as _;
use arsenal_operations::traces::shares::read_share as _;
use arsenal_operations::traces::shares::start_shares as _;
use arsenal_server::Embedded as _;
use arsenal_server::Embedding as _;
use arsenal_server::EmbeddingError as _;
use arsenal_server::NodeBuilder as _;
use arsenal_server::Program as _;
use arsenal_server::demo as _;
use arsenal_server::demo::CounterMessage as _;
use arsenal_server::demo::FragileMessage as _;
use arsenal_server::demo::StuckMessage as _;
use arsenal_server::demo::TickerMessage as _;
use arsenal_server::demo::TreeMessage as _;
use arsenal_server::run as _;

members!(arsenal_cluster::Uptime => {
    { fn f() { _ = <It>::now; } }
    { fn f() { _ = <It>::of_machine; } }
    { fn f() { _ = <It>::of_runtime; } }
    { fn f(a0: impl std::ops::Fn() -> std::time::Duration + std::marker::Send + std::marker::Sync + 'static) { _ = <It>::new(a0); } }
});

members!(arsenal_cluster::WallClock => {
    { fn f() { _ = <It>::at; } }
    { fn f() { _ = <It>::now; } }
    { fn f() { _ = <It>::set; } }
    { fn f() { _ = <It>::time; } }
});

members!(arsenal_cluster::blueprint::BlueprintSpec => {
    { fn f(it: &It) { _ = &it.build; } }
    { fn f(it: &It) { _ = &it.check; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.parameters; } }
    { fn f(it: &It) { _ = &it.source; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_cluster::blueprint::Child, arsenal_cluster::prelude::Child => {
    { fn f() { _ = <It>::spawn; } }
    { fn f() { _ = <It>::type_name; } }
    { fn f<A: ractor::Actor>() { _ = <It>::actor::<A>; } }
});

members!(arsenal_cluster::blueprint_catalogue::BlueprintCatalogue => {
    { fn f() { _ = <It>::from_linked; } }
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::iter; } }
});

members!(arsenal_cluster::blueprint_catalogue::DuplicateBlueprint => {
    { fn f(it: &It) { _ = &it.first; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.second; } }
});

members!(arsenal_cluster::connections::Connections => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.discoveries; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.late_refused; } }
    { fn f(it: &It) { _ = &it.malformed; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.paths; } }
    { fn f(it: &It) { _ = &it.refused; } }
    { fn f(it: &It) { _ = &it.unreached; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
});

members!(arsenal_cluster::connections::DialFailure => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.failed_since; } }
    { fn f(it: &It) { _ = &it.next_try_in_ms; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_cluster::connections::PathInfo => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.calls_in_flight; } }
    { fn f(it: &It) { _ = &it.confirmed_at; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.missed; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.round_trip_ms; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.streams_opened; } }
    { fn f(it: &It) { _ = &it.streams_served; } }
    { fn f(it: &It) { _ = &it.up_since; } }
});

members!(arsenal_cluster::connections::Unreached => {
    { fn f(it: &It) { _ = &it.is_dialled; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::discovery::Answer => {
    { fn f() { _ = <It>::with_trouble; } }
    { fn f(a0: impl std::iter::IntoIterator<Item = std::net::SocketAddr>) { _ = <It>::part(a0); } }
    { fn f(a0: impl std::iter::IntoIterator<Item = std::net::SocketAddr>) { _ = <It>::whole(a0); } }
    { fn f(it: &It) { _ = &it.addresses; } }
    { fn f(it: &It) { _ = &it.is_whole; } }
    { fn f(it: &It) { _ = &it.trouble; } }
});

members!(arsenal_cluster::discovery::Discovery => {
    { fn f(it: &It) { _ = &it.addresses; } }
    { fn f(it: &It) { _ = &it.answered_at; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.left_out; } }
    { fn f(it: &It) { _ = &it.next_try_at; } }
    { fn f(it: &It) { _ = &it.watches; } }
});

members!(arsenal_cluster::discovery::DiscoveryError => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.message; } }
});

members!(arsenal_cluster::discovery::DiscoveryKind => {
    { fn f(it: &It) { if let It::Custom { .. } = it {} } }
    { fn f(it: &It) { if let It::Dns { .. } = it {} } }
    { fn f(it: &It) { if let It::File { .. } = it {} } }
    { fn f(it: &It) { if let It::Kubernetes { .. } = it {} } }
    { fn f(it: &It) { if let It::Local { .. } = it {} } }
    { fn f(it: &It) { if let It::Multicast { .. } = it {} } }
    { fn f(it: &It) { if let It::Srv { .. } = it {} } }
    { fn f(it: &It) { if let It::Static { .. } = it {} } }
});

members!(arsenal_cluster::discovery::DnsAddresses => {
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::new(any(), a1, any()); } }
});

members!(arsenal_cluster::discovery::DnsServices => {
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::new(any(), a1); } }
});

members!(arsenal_cluster::discovery::Kubernetes => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::discovery::Local => {
    { fn f(a0: impl std::convert::Into<std::path::PathBuf>) { _ = <It>::new(a0); } }
});

members!(arsenal_cluster::discovery::Multicast => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::discovery::NameServers => {
    { fn f(it: &It) { if let It::At { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::System { .. } = it {} } }
});

members!(arsenal_cluster::discovery::SeedFile => {
    { fn f(a0: impl std::convert::Into<std::path::PathBuf>) { _ = <It>::new(a0); } }
});

members!(arsenal_cluster::discovery::Service => {
    { fn f(it: &It) { _ = &it.cluster_domain; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.namespace; } }
});

members!(arsenal_cluster::discovery::ServicePort => {
    { fn f(it: &It) { if let It::Name { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Number { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::discovery::Strategy => {
    { fn f<'a, Own: It>() { _ = <Own as It>::look; } }
    { fn f<Own: It>() { _ = <Own as It>::every; } }
    { fn f<Own: It>() { _ = <Own as It>::kind; } }
    { fn f<Own: It>() { _ = <Own as It>::watches; } }
});

members!(arsenal_cluster::distribution::Distribution => {
    { fn f(it: &It) { _ = &it.busy_skew; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.skew; } }
    { fn f(it: &It) { _ = &it.total; } }
    { fn f(it: &It) { _ = &it.types; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
});

members!(arsenal_cluster::distribution::NodeLoad => {
    { fn f(it: &It) { _ = &it.facts_age_ms; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.share; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::distribution::TypeSpread => {
    { fn f(it: &It) { _ = &it.busy; } }
    { fn f(it: &It) { _ = &it.busy_skew; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.skew; } }
    { fn f(it: &It) { _ = &it.total; } }
});

members!(arsenal_cluster::endpoint::Endpoint => {
    { fn f() { _ = <It>::call; } }
    { fn f() { _ = <It>::close; } }
    { fn f() { _ = <It>::late_refused; } }
    { fn f() { _ = <It>::malformed; } }
    { fn f() { _ = <It>::open; } }
    { fn f() { _ = <It>::peers; } }
    { fn f() { _ = <It>::start; } }
});

members!(arsenal_cluster::endpoint::Handler => {
    { fn f<Own: It>() { _ = <Own as It>::call; } }
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::down; } }
    { fn f<Own: It>() { _ = <Own as It>::holder; } }
    { fn f<Own: It>() { _ = <Own as It>::name_held; } }
    { fn f<Own: It>() { _ = <Own as It>::open; } }
    { fn f<Own: It>() { _ = <Own as It>::refused; } }
    { fn f<Own: It>() { _ = <Own as It>::reply_too_large; } }
    { fn f<Own: It>() { _ = <Own as It>::up; } }
});

members!(arsenal_cluster::endpoint::PeerState => {
    { fn f(it: &It) { _ = &it.calls_in_flight; } }
    { fn f(it: &It) { _ = &it.confirmed_at; } }
    { fn f(it: &It) { _ = &it.missed; } }
    { fn f(it: &It) { _ = &it.peer; } }
    { fn f(it: &It) { _ = &it.rtt; } }
    { fn f(it: &It) { _ = &it.streams_opened; } }
    { fn f(it: &It) { _ = &it.streams_served; } }
    { fn f(it: &It) { _ = &it.unread_bytes; } }
    { fn f(it: &It) { _ = &it.up_since; } }
});

members!(arsenal_cluster::instrument::CountedFactory => {
    { fn f() { _ = <It>::before; } }
});

members!(arsenal_cluster::instrument::FactoryCounters => {
    { fn f(it: &It) { _ = &it.completed; } }
    { fn f(it: &It) { _ = &it.discarded; } }
    { fn f(it: &It) { _ = &it.expired; } }
    { fn f(it: &It) { _ = &it.in_flight; } }
    { fn f(it: &It) { _ = &it.mean_ms; } }
    { fn f(it: &It) { _ = &it.queued; } }
    { fn f(it: &It) { _ = &it.rate_limited; } }
    { fn f(it: &It) { _ = &it.received; } }
    { fn f(it: &It) { _ = &it.workers; } }
});

members!(arsenal_cluster::instrument::Instrumented, arsenal_cluster::prelude::Instrumented => {
    { fn f<A>() { _ = <It<A>>::measured_fully; } }
    { fn f<A>() { _ = <It<A>>::new; } }
    { fn f<A>() { _ = <It<A>>::protected; } }
});

members!(arsenal_cluster::instrument::SpawnInstrumented, arsenal_cluster::prelude::SpawnInstrumented => {
    { fn f<Own: It>() { _ = <Own as It>::spawn_instant_instrumented; } }
    { fn f<Own: It>() { _ = <Own as It>::spawn_instrumented; } }
    { fn f<Own: It>() { _ = <Own as It>::spawn_linked_instrumented; } }
});

members!(arsenal_cluster::instrument::SpawnInstrumentedLocal, arsenal_cluster::prelude::SpawnInstrumentedLocal => {
    { fn f<Own: It>() { _ = <Own as It>::spawn_local_instrumented; } }
    { fn f<Own: It>() { _ = <Own as It>::spawn_local_linked_instrumented; } }
});

members!(arsenal_cluster::membership::Change => {
    { fn f() { _ = <It>::kind; } }
    { fn f() { _ = <It>::node; } }
    { fn f(it: &It) { if let It::BeatRestarted { times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::EventsMissed { why: _, .. } = it {} } }
    { fn f(it: &It) { if let It::GossipRestarted { times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameHeld { holder: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameRefused { node: _, generation: _, holder: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NodeForgotten { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NodeStatus { node: _, generation: _, before: _, status: _, reason: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { for_ms: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { evidence: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrainResolved { .. } = it {} } }
    { fn f(it: &It) { if let It::Verdict { before: _, verdict: _, missing: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Voters { version: _, voters: _, .. } = it {} } }
});

members!(arsenal_cluster::membership::Chitchat => {
    { fn f() { _ = <It>::start; } }
});

members!(arsenal_cluster::membership::ClusterEvent => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.change; } }
    { fn f(it: &It) { _ = &it.number; } }
    { fn f(it: &It) { _ = &it.seen_by; } }
});

members!(arsenal_cluster::membership::Electorate => {
    { fn f() { _ = <It>::is_chosen; } }
    { fn f() { _ = <It>::new; } }
    { fn f(it: &It) { _ = &it.ancestors; } }
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_cluster::membership::EventFilter => {
    { fn f() { _ = <It>::matches; } }
    { fn f(it: &It) { _ = &it.kinds; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_cluster::membership::EventId => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.number; } }
});

members!(arsenal_cluster::membership::EventKind => {
    { fn f(it: &It) { if let It::BeatRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::EventsMissed { .. } = it {} } }
    { fn f(it: &It) { if let It::GossipRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::NameHeld { .. } = it {} } }
    { fn f(it: &It) { if let It::NameRefused { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeForgotten { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeStatus { .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrainResolved { .. } = it {} } }
    { fn f(it: &It) { if let It::Verdict { .. } = it {} } }
    { fn f(it: &It) { if let It::Voters { .. } = it {} } }
});

members!(arsenal_cluster::membership::EventLog => {
    { fn f() { _ = <It>::after; } }
    { fn f() { _ = <It>::id; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::push; } }
    { fn f() { _ = <It>::subscribe; } }
});

members!(arsenal_cluster::membership::Evidence => {
    { fn f(it: &It) { if let It::DuplicateName { node: _, generations: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SeenBy { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::VoterLists { ours: _, node: _, theirs: _, .. } = it {} } }
});

members!(arsenal_cluster::membership::Gossip => {
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::end; } }
    { fn f<Own: It>() { _ = <Own as It>::exchange; } }
    { fn f<Own: It>() { _ = <Own as It>::introduce; } }
    { fn f<Own: It>() { _ = <Own as It>::restarts; } }
});

members!(arsenal_cluster::membership::Heard => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.facts; } }
    { fn f(it: &It) { _ = &it.heartbeat; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.is_live; } }
});

members!(arsenal_cluster::membership::Judgement => {
    { fn f(it: &It) { _ = &it.holders; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.split_at; } }
    { fn f(it: &It) { _ = &it.verdict; } }
});

members!(arsenal_cluster::membership::MemberState => {
    { fn f() { _ = <It>::is_heard; } }
    { fn f() { _ = <It>::reason; } }
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.cut_since; } }
    { fn f(it: &It) { _ = &it.facts; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.lost; } }
    { fn f(it: &It) { _ = &it.met_at; } }
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.sighting; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::membership::Members => {
    { fn f() { _ = <It>::beat; } }
    { fn f() { _ = <It>::duplicates; } }
    { fn f() { _ = <It>::elect; } }
    { fn f() { _ = <It>::electorate; } }
    { fn f() { _ = <It>::evidence; } }
    { fn f() { _ = <It>::heard; } }
    { fn f() { _ = <It>::holder; } }
    { fn f() { _ = <It>::holders; } }
    { fn f() { _ = <It>::holds_until; } }
    { fn f() { _ = <It>::is_name_held; } }
    { fn f() { _ = <It>::name_held; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::next_version; } }
    { fn f() { _ = <It>::others; } }
    { fn f() { _ = <It>::path_down; } }
    { fn f() { _ = <It>::path_up; } }
    { fn f() { _ = <It>::refused; } }
    { fn f() { _ = <It>::remembering; } }
    { fn f() { _ = <It>::slept; } }
    { fn f() { _ = <It>::split; } }
    { fn f() { _ = <It>::take_changes; } }
    { fn f() { _ = <It>::tick; } }
    { fn f() { _ = <It>::unreachable; } }
    { fn f() { _ = <It>::verdict; } }
    { fn f(a1: impl std::ops::Fn(tokio::time::Instant) -> std::string::String) { _ = <It>::view(any(), a1); } }
});

members!(arsenal_cluster::membership::Missed => {
    { fn f(it: &It) { if let It::Forgotten { .. } = it {} } }
    { fn f(it: &It) { if let It::OtherNode { .. } = it {} } }
    { fn f(it: &It) { if let It::Restarted { .. } = it {} } }
});

members!(arsenal_cluster::membership::NodeCard => {
    { fn f(it: &It) { _ = &it.cluster_address; } }
    { fn f(it: &It) { _ = &it.http_address; } }
    { fn f(it: &It) { _ = &it.is_observer; } }
    { fn f(it: &It) { _ = &it.os_process; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.version; } }
});

members!(arsenal_cluster::membership::NodeFacts => {
    { fn f() { _ = <It>::to_entries; } }
    { fn f(it: &It) { _ = &it.electorate; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.is_leaving; } }
    { fn f(it: &It) { _ = &it.judgement; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.registered_names; } }
    { fn f(it: &It) { _ = &it.resources; } }
    { fn f(it: &It) { _ = &it.unreachable; } }
    { fn f<'a>(a2: impl std::ops::Fn(&str) -> std::option::Option<&'a str>) { _ = <It>::from_entries(any(), any(), a2); } }
});

members!(arsenal_cluster::membership::NotTakenIn => {
    { fn f(it: &It) { if let It::Old { .. } = it {} } }
    { fn f(it: &It) { if let It::TooMany { .. } = it {} } }
});

members!(arsenal_cluster::membership::PathState => {
    { fn f(it: &It) { _ = &it.confirmed_at; } }
    { fn f(it: &It) { _ = &it.missed; } }
    { fn f(it: &It) { _ = &it.round_trip; } }
    { fn f(it: &It) { _ = &it.up_since; } }
});

members!(arsenal_cluster::membership::ProcessCounts => {
    { fn f(it: &It) { _ = &it.busy_by_type; } }
    { fn f(it: &It) { _ = &it.busy_share; } }
    { fn f(it: &It) { _ = &it.by_type; } }
    { fn f(it: &It) { _ = &it.internal; } }
    { fn f(it: &It) { _ = &it.internal_by_type; } }
    { fn f(it: &It) { _ = &it.started_by_arsenal; } }
    { fn f(it: &It) { _ = &it.total; } }
});

members!(arsenal_cluster::membership::Resources => {
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.load_one_minute; } }
    { fn f(it: &It) { _ = &it.memory_bytes; } }
});

members!(arsenal_cluster::membership::Role => {
    { fn f(it: &It) { if let It::Observer { .. } = it {} } }
    { fn f(it: &It) { if let It::Voter { .. } = it {} } }
});

members!(arsenal_cluster::membership::Sighting => {
    { fn f(it: &It) { _ = &it.advanced_at; } }
    { fn f(it: &It) { _ = &it.heartbeat; } }
    { fn f(it: &It) { _ = &it.is_live; } }
});

members!(arsenal_cluster::membership::Split => {
    { fn f(it: &It) { _ = &it.at_version; } }
    { fn f(it: &It) { _ = &it.evidence; } }
    { fn f(it: &It) { _ = &it.theirs; } }
});

members!(arsenal_cluster::membership::VoterConfig => {
    { fn f(it: &It) { _ = &it.has_join; } }
    { fn f(it: &It) { _ = &it.me; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_cluster::membership::VoterStore => {
    { fn f(a1: impl std::ops::Fn(&arsenal_cluster::membership::Electorate) -> std::io::Result<()> + std::marker::Send + std::marker::Sync + 'static) { _ = <It>::new(any(), a1); } }
});

members!(arsenal_cluster::message::ArsenalMessage, arsenal_cluster::prelude::ArsenalMessage => {
    { fn f<Own: It>() { _ = <Own as It>::VARIANTS; } }
    { fn f<Own: It>() { _ = <Own as It>::show; } }
    { fn f<Own: It>() { _ = <Own as It>::variant; } }
});

members!(arsenal_cluster::message::EncodeError => {
    { fn f(it: &It) { if let It::Failed { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::TooLarge { .. } = it {} } }
});

members!(arsenal_cluster::message::MessageError => {
    { fn f(it: &It) { if let It::Ended { .. } = it {} } }
    { fn f(it: &It) { if let It::Invalid { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoReply { .. } = it {} } }
    { fn f(it: &It) { if let It::NotACall { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OtherType { .. } = it {} } }
    { fn f(it: &It) { if let It::Unencodable { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::message::MessageJson => {
    { fn f(it: &It) { _ = &it.call; } }
    { fn f(it: &It) { _ = &it.is_tagged; } }
    { fn f(it: &It) { _ = &it.send; } }
});

members!(arsenal_cluster::message::MessageSpec => {
    { fn f() { _ = <It>::schema; } }
    { fn f() { _ = <It>::variant_schema; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_shown; } }
    { fn f(it: &It) { _ = &it.json; } }
    { fn f(it: &It) { _ = &it.type_id; } }
    { fn f(it: &It) { _ = &it.type_name; } }
    { fn f(it: &It) { _ = &it.variants; } }
});

members!(arsenal_cluster::message::StateError => {
    { fn f(it: &It) { if let It::OtherType { .. } = it {} } }
    { fn f(it: &It) { if let It::Unencodable { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::message::StateSpec => {
    { fn f() { _ = <It>::schema; } }
    { fn f(it: &It) { _ = &it.schema_of; } }
    { fn f(it: &It) { _ = &it.to_json; } }
    { fn f(it: &It) { _ = &it.type_id; } }
    { fn f(it: &It) { _ = &it.type_name; } }
});

members!(arsenal_cluster::message::VariantJson => {
    { fn f(it: &It) { _ = &it.payload; } }
    { fn f(it: &It) { _ = &it.reply; } }
});

members!(arsenal_cluster::message::VariantSpec => {
    { fn f() { _ = <It>::reply_schema; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_call; } }
    { fn f(it: &It) { _ = &it.json; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_cluster::network::Attempt => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.failed_since; } }
    { fn f(it: &It) { _ = &it.next_try_in; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_cluster::network::DatagramKey => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::network::DatagramKeys => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::network::DialError => {
    { fn f() { _ = <It>::code; } }
    { fn f(it: &It) { if let It::CertificateInvalid { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::CertificateName { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::CertificateRefused { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Connect { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ConnectTimedOut { .. } = it {} } }
    { fn f(it: &It) { if let It::HandshakeClosed { .. } = it {} } }
    { fn f(it: &It) { if let It::HandshakeTimedOut { .. } = it {} } }
    { fn f(it: &It) { if let It::NameHeld { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoAgent { .. } = it {} } }
    { fn f(it: &It) { if let It::NoRandomness { .. } = it {} } }
    { fn f(it: &It) { if let It::NoTls { .. } = it {} } }
    { fn f(it: &It) { if let It::OtherSecret { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Outdated { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OwnName { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::network::Down => {
    { fn f(it: &It) { if let It::Closed { .. } = it {} } }
    { fn f(it: &It) { if let It::Reset { .. } = it {} } }
    { fn f(it: &It) { if let It::Unwanted { .. } = it {} } }
});

members!(arsenal_cluster::network::DroppedDatagrams => {
    { fn f(it: &It) { _ = &it.foreign; } }
    { fn f(it: &It) { _ = &it.skewed; } }
});

members!(arsenal_cluster::network::Network => {
    { fn f<Own: It>() { _ = <Own as It>::actors; } }
    { fn f<Own: It>() { _ = <Own as It>::attempts; } }
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::me; } }
    { fn f<Own: It>() { _ = <Own as It>::refusals; } }
    { fn f<Own: It>() { _ = <Own as It>::reset; } }
    { fn f<Own: It>() { _ = <Own as It>::send; } }
    { fn f<Own: It>() { _ = <Own as It>::start; } }
    { fn f<Own: It>() { _ = <Own as It>::want; } }
});

members!(arsenal_cluster::network::Peer => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.id; } }
});

members!(arsenal_cluster::network::PeerId => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_cluster::network::Refusals => {
    { fn f(it: &It) { _ = &it.connections; } }
    { fn f(it: &It) { _ = &it.datagrams; } }
});

members!(arsenal_cluster::network::RefusedConnections => {
    { fn f(it: &It) { _ = &it.handshake_timed_out; } }
    { fn f(it: &It) { _ = &it.misnamed; } }
    { fn f(it: &It) { _ = &it.name_held; } }
    { fn f(it: &It) { _ = &it.no_agent; } }
    { fn f(it: &It) { _ = &it.no_tls; } }
    { fn f(it: &It) { _ = &it.not_a_node; } }
    { fn f(it: &It) { _ = &it.not_accepted; } }
    { fn f(it: &It) { _ = &it.other_secret; } }
    { fn f(it: &It) { _ = &it.outdated; } }
    { fn f(it: &It) { _ = &it.too_many; } }
    { fn f(it: &It) { _ = &it.unproved; } }
});

members!(arsenal_cluster::network::SendError => {
    { fn f(it: &It) { if let It::NoPath { .. } = it {} } }
    { fn f(it: &It) { if let It::TooLarge { .. } = it {} } }
});

members!(arsenal_cluster::network::Sink => {
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::down; } }
    { fn f<Own: It>() { _ = <Own as It>::frame; } }
    { fn f<Own: It>() { _ = <Own as It>::holder; } }
    { fn f<Own: It>() { _ = <Own as It>::name_held; } }
    { fn f<Own: It>() { _ = <Own as It>::refused; } }
    { fn f<Own: It>() { _ = <Own as It>::up; } }
});

members!(arsenal_cluster::network::WantedPeer => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.id; } }
});

members!(arsenal_cluster::network::ractor::ClusterSecret => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::network::ractor::ClusterTls => {
    { fn f() { _ = <It>::can_name; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::network::ractor::OpenError => {
    { fn f(it: &It) { if let It::AlreadyOpen { .. } = it {} } }
    { fn f(it: &It) { if let It::Listen { address: _, source: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoServer { .. } = it {} } }
    { fn f(it: &It) { if let It::Start { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::network::ractor::RactorConfig => {
    { fn f(it: &It) { _ = &it.advertise; } }
    { fn f(it: &It) { _ = &it.datagrams; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.listen; } }
    { fn f(it: &It) { _ = &it.server; } }
    { fn f(it: &It) { _ = &it.tls; } }
});

members!(arsenal_cluster::network::ractor::RactorNetwork => {
    { fn f() { _ = <It>::close; } }
    { fn f() { _ = <It>::open; } }
});

members!(arsenal_cluster::network::ractor::SessionServer => {
    { fn f(it: &It) { if let It::Given { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Own { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::network::ractor::TlsError => {
    { fn f(it: &It) { if let It::Authority { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Certificate { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Key { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Name { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Versions { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::network::sim::Delivery => {
    { fn f() { _ = <It>::deliver; } }
});

members!(arsenal_cluster::network::sim::LinkConditions => {
    { fn f(it: &It) { _ = &it.delay; } }
    { fn f(it: &It) { _ = &it.duplication; } }
    { fn f(it: &It) { _ = &it.jitter; } }
    { fn f(it: &It) { _ = &it.loss; } }
    { fn f(it: &It) { _ = &it.reordering; } }
});

members!(arsenal_cluster::network::sim::Traffic => {
    { fn f(it: &It) { _ = &it.bytes; } }
    { fn f(it: &It) { _ = &it.datagram_bytes; } }
    { fn f(it: &It) { _ = &it.fingerprint; } }
    { fn f(it: &It) { _ = &it.parcels; } }
});

members!(arsenal_cluster::network::sim::Wires => {
    { fn f() { _ = <It>::add; } }
    { fn f() { _ = <It>::conditions; } }
    { fn f() { _ = <It>::cut; } }
    { fn f() { _ = <It>::due; } }
    { fn f() { _ = <It>::heal; } }
    { fn f() { _ = <It>::hold; } }
    { fn f() { _ = <It>::is_cut; } }
    { fn f() { _ = <It>::killed; } }
    { fn f() { _ = <It>::network; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::set_conditions; } }
    { fn f() { _ = <It>::stall; } }
    { fn f() { _ = <It>::traffic; } }
    { fn f() { _ = <It>::turn_away; } }
});

members!(arsenal_cluster::node::Node => {
    { fn f() { _ = <It>::leave; } }
    { fn f() { _ = <It>::parts; } }
    { fn f() { _ = <It>::runtime; } }
});

members!(arsenal_cluster::node::NodeBuilder, arsenal_server::NodeBuilder => {
    { fn f() { _ = <It>::api_version; } }
    { fn f() { _ = <It>::hooks; } }
    { fn f() { _ = <It>::http_address; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::observer; } }
    { fn f() { _ = <It>::simulated; } }
    { fn f() { _ = <It>::simulated_nodes; } }
    { fn f() { _ = <It>::start; } }
    { fn f() { _ = <It>::uptime; } }
    { fn f() { _ = <It>::voter_store; } }
    { fn f(a1: impl arsenal_cluster::discovery::Strategy) { _ = <It>::discover(any(), a1); } }
    { fn f(a1: impl std::iter::IntoIterator<Item = arsenal_core::prelude::NodeName>) { _ = <It>::voters(any(), a1); } }
    { fn f(a1: impl std::iter::IntoIterator<Item = std::net::SocketAddr>) { _ = <It>::join(any(), a1); } }
    { fn f<T: std::marker::Send + std::marker::Sync + 'static>(a1: impl std::ops::FnOnce(&std::sync::Arc<arsenal_cluster::node::NodeRuntime>) -> T + std::marker::Send + 'static) { _ = <It>::state::<T>(any(), a1); } }
});

members!(arsenal_cluster::node::NodeRuntime => {
    { fn f() { _ = <It>::advice; } }
    { fn f() { _ = <It>::blueprints; } }
    { fn f() { _ = <It>::check_traced; } }
    { fn f() { _ = <It>::clock; } }
    { fn f() { _ = <It>::connections; } }
    { fn f() { _ = <It>::discoveries; } }
    { fn f() { _ = <It>::distribution; } }
    { fn f() { _ = <It>::elect; } }
    { fn f() { _ = <It>::electorate; } }
    { fn f() { _ = <It>::events; } }
    { fn f() { _ = <It>::known_node; } }
    { fn f() { _ = <It>::me; } }
    { fn f() { _ = <It>::node_info; } }
    { fn f() { _ = <It>::partitions; } }
    { fn f() { _ = <It>::plan_election; } }
    { fn f() { _ = <It>::processes; } }
    { fn f() { _ = <It>::sandboxes; } }
    { fn f() { _ = <It>::shares; } }
    { fn f() { _ = <It>::simulations; } }
    { fn f() { _ = <It>::spawn; } }
    { fn f() { _ = <It>::start_trace; } }
    { fn f() { _ = <It>::topology; } }
    { fn f() { _ = <It>::traces; } }
    { fn f() { _ = <It>::versions; } }
    { fn f<T: std::marker::Send + 'static>(a1: impl std::ops::FnOnce() -> T + std::marker::Send + 'static) { _ = <It>::aside::<T>(any(), a1); } }
});

members!(arsenal_cluster::node::NotElected => {
    { fn f(it: &It) { if let It::DuplicateName { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Outdated { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Refused { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::node::RuntimeExt => {
    { fn f<Own: It>() { _ = <Own as It>::runtime; } }
});

members!(arsenal_cluster::node::SpawnError => {
    { fn f(it: &It) { if let It::NameTaken { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Start { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SupervisorEnded { .. } = it {} } }
});

members!(arsenal_cluster::node::StartError => {
    { fn f(it: &It) { if let It::Blueprints { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Hooks { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Registry { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Root { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Runtime { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::partitions::Contradiction => {
    { fn f(it: &It) { if let It::BothDecide { one: _, other: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OneSideDisagrees { may_decide: _, may_not: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OtherVoters { node: _, version: _, voters: _, .. } = it {} } }
});

members!(arsenal_cluster::partitions::GoneMember => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::partitions::Look => {
    { fn f(it: &It) { _ = &it.sight; } }
    { fn f(it: &It) { _ = &it.since; } }
});

members!(arsenal_cluster::partitions::NodeVerdict => {
    { fn f(it: &It) { _ = &it.age_ms; } }
    { fn f(it: &It) { _ = &it.is_current; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.verdict; } }
    { fn f(it: &It) { _ = &it.voters; } }
    { fn f(it: &It) { _ = &it.voters_version; } }
});

members!(arsenal_cluster::partitions::Pair => {
    { fn f(it: &It) { _ = &it.one; } }
    { fn f(it: &It) { _ = &it.one_sees_other; } }
    { fn f(it: &It) { _ = &it.other; } }
    { fn f(it: &It) { _ = &it.other_sees_one; } }
});

members!(arsenal_cluster::partitions::Partitions => {
    { fn f(it: &It) { _ = &it.absent; } }
    { fn f(it: &It) { _ = &it.advice; } }
    { fn f(it: &It) { _ = &it.contradictions; } }
    { fn f(it: &It) { _ = &it.evidence; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pairs; } }
    { fn f(it: &It) { _ = &it.quorum; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.sides; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
    { fn f(it: &It) { _ = &it.verdicts; } }
    { fn f(it: &It) { _ = &it.voters_version; } }
});

members!(arsenal_cluster::partitions::Sight => {
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
    { fn f(it: &It) { if let It::Sees { .. } = it {} } }
    { fn f(it: &It) { if let It::Silent { .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { .. } = it {} } }
});

members!(arsenal_cluster::prelude::Cursor, arsenal_core::answer::Cursor, arsenal_core::prelude::Cursor => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::new(a0); } }
});

members!(arsenal_cluster::prelude::Event, arsenal_core::answer::Event, arsenal_core::prelude::Event => {
    { fn f<T>(a0: impl std::string::ToString) { _ = <It<T>>::new(a0, any()); } }
    { fn f<T>(it: &It<T>) { _ = &it.data; } }
    { fn f<T>(it: &It<T>) { _ = &it.id; } }
});

members!(arsenal_cluster::prelude::FanOut, arsenal_core::answer::FanOut, arsenal_core::prelude::FanOut => {
    { fn f<T>(it: &It<T>) { _ = &it.data; } }
    { fn f<T>(it: &It<T>) { _ = &it.failures; } }
    { fn f<T>(it: &It<T>) { _ = &it.failures_omitted; } }
    { fn f<T>(it: &It<T>) { _ = &it.nodes; } }
});

members!(arsenal_cluster::prelude::NodeAnswer, arsenal_core::answer::NodeAnswer, arsenal_core::prelude::NodeAnswer => {
    { fn f<T>(it: &It<T>) { _ = &it.answer; } }
    { fn f<T>(it: &It<T>) { _ = &it.node; } }
});

members!(arsenal_cluster::prelude::NodeContext, arsenal_core::context::NodeContext, arsenal_core::prelude::NodeContext => {
    { fn f() { _ = <It>::alone; } }
    { fn f() { _ = <It>::alone_with; } }
    { fn f() { _ = <It>::last_event_id; } }
    { fn f() { _ = <It>::membership; } }
    { fn f() { _ = <It>::mode; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::node; } }
    { fn f() { _ = <It>::owner_of; } }
    { fn f() { _ = <It>::principal; } }
    { fn f() { _ = <It>::registry; } }
    { fn f() { _ = <It>::request_id; } }
    { fn f() { _ = <It>::time_left; } }
    { fn f() { _ = <It>::trace; } }
    { fn f<T: serde::de::DeserializeOwned>(a2: &(impl serde::Serialize)) { _ = <It>::invoke::<T>(any(), any(), a2); } }
    { fn f<T: std::marker::Send + std::marker::Sync + 'static>() { _ = <It>::service::<T>; } }
});

members!(arsenal_cluster::prelude::NodeName, arsenal_core::name::NodeName, arsenal_core::prelude::NodeName => {
    { fn f() { _ = <It>::as_str; } }
    { fn f<'a, Names: ?std::marker::Sized>() where &'a Names: std::iter::IntoIterator<Item = &'a It>, Names: 'a { _ = <It>::listed::<Names>; } }
});

members!(arsenal_cluster::prelude::OperationError, arsenal_core::OperationError, arsenal_core::error::OperationError, arsenal_core::prelude::OperationError => {
    { fn f() { _ = <It>::code; } }
    { fn f() { _ = <It>::detail; } }
    { fn f() { _ = <It>::failures; } }
    { fn f() { _ = <It>::internal; } }
    { fn f() { _ = <It>::of_failures; } }
    { fn f() { _ = <It>::refused_by; } }
    { fn f() { _ = <It>::retry_after; } }
    { fn f() { _ = <It>::status; } }
    { fn f() { _ = <It>::to_problem; } }
    { fn f() { _ = <It>::violations; } }
    { fn f() { _ = <It>::with_failures; } }
    { fn f() { _ = <It>::with_quorum; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::conflict(a0); } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::forbidden(a0); } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::not_found(a0); } }
    { fn f(a0: impl std::iter::IntoIterator<Item = arsenal_core::error::Violation>) { _ = <It>::invalid_input(a0); } }
    { fn f(a1: impl std::convert::Into<std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>>) { _ = <It>::because(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::new(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::suggest(any(), a1); } }
});

members!(arsenal_cluster::prelude::Page, arsenal_core::answer::Page, arsenal_core::prelude::Page => {
    { fn f<T>() { _ = <It<T>>::last; } }
    { fn f<T>(a0: impl std::iter::IntoIterator<Item = T>, a2: impl std::ops::Fn(&T) -> arsenal_core::prelude::Cursor) { _ = <It<T>>::take(a0, any(), a2); } }
    { fn f<T>(it: &It<T>) { _ = &it.items; } }
    { fn f<T>(it: &It<T>) { _ = &it.next_cursor; } }
});

members!(arsenal_cluster::process::Ancestor => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.pid; } }
});

members!(arsenal_cluster::process::AnyJson => {
    { fn f(it: &It) { _ = &it.0; } }
});

members!(arsenal_cluster::process::EndMode => {
    { fn f(it: &It) { if let It::Drain { .. } = it {} } }
    { fn f(it: &It) { if let It::Kill { .. } = it {} } }
    { fn f(it: &It) { if let It::Stop { .. } = it {} } }
});

members!(arsenal_cluster::process::EndRequest => {
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.timeout; } }
});

members!(arsenal_cluster::process::FailureQuery => {
    { fn f() { _ = <It>::page; } }
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.after; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_cluster::process::GroupName => {
    { fn f(it: &It) { _ = &it.group; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_cluster::process::GroupPlace => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_cluster::process::GroupQuery => {
    { fn f() { _ = <It>::page; } }
    { fn f(it: &It) { _ = &it.after; } }
    { fn f(it: &It) { _ = &it.include_internal; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_cluster::process::HandlerTimes => {
    { fn f(it: &It) { _ = &it.max_us; } }
    { fn f(it: &It) { _ = &it.measured; } }
    { fn f(it: &It) { _ = &it.p50_us; } }
    { fn f(it: &It) { _ = &it.p90_us; } }
    { fn f(it: &It) { _ = &it.p99_us; } }
});

members!(arsenal_cluster::process::Handling => {
    { fn f(it: &It) { _ = &it.for_ms; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.waits; } }
});

members!(arsenal_cluster::process::Health => {
    { fn f(it: &It) { _ = &it.reasons; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::process::HealthStatus => {
    { fn f(it: &It) { if let It::Critical { .. } = it {} } }
    { fn f(it: &It) { if let It::Ok { .. } = it {} } }
    { fn f(it: &It) { if let It::Warning { .. } = it {} } }
});

members!(arsenal_cluster::process::InvalidProcessName => {
    { fn f(it: &It) { if let It::Control { .. } = it {} } }
    { fn f(it: &It) { if let It::Dots { .. } = it {} } }
    { fn f(it: &It) { if let It::Length { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessId { .. } = it {} } }
});

members!(arsenal_cluster::process::MeasureMode => {
    { fn f(it: &It) { if let It::Full { .. } = it {} } }
    { fn f(it: &It) { if let It::Sampled { .. } = it {} } }
});

members!(arsenal_cluster::process::MessageInfo => {
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_call; } }
    { fn f(it: &It) { _ = &it.is_offered; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_cluster::process::MessageMode => {
    { fn f(it: &It) { if let It::Call { .. } = it {} } }
    { fn f(it: &It) { if let It::Send { .. } = it {} } }
});

members!(arsenal_cluster::process::MessageOutcome => {
    { fn f(it: &It) { _ = &it.mailbox_depth; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.reply; } }
});

members!(arsenal_cluster::process::MessageRequest => {
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.timeout; } }
});

members!(arsenal_cluster::process::NameTaken => {
    { fn f(it: &It) { _ = &it.0; } }
});

members!(arsenal_cluster::process::NamedProcess => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.ractor_name; } }
});

members!(arsenal_cluster::process::Names => {
    { fn f() { _ = <It>::find; } }
    { fn f() { _ = <It>::forget; } }
    { fn f() { _ = <It>::is_empty; } }
    { fn f() { _ = <It>::len; } }
    { fn f() { _ = <It>::list; } }
    { fn f() { _ = <It>::of; } }
    { fn f() { _ = <It>::register; } }
});

members!(arsenal_cluster::process::NodeRanking => {
    { fn f<T>(it: &It<T>) { _ = &it.items; } }
    { fn f<T>(it: &It<T>) { _ = &it.limit; } }
    { fn f<T>(it: &It<T>) { _ = &it.sorting; } }
    { fn f<T>(it: &It<T>) { _ = &it.up_to; } }
});

members!(arsenal_cluster::process::Omission => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.processes; } }
});

members!(arsenal_cluster::process::OmittedBy => {
    { fn f(it: &It) { if let It::Depth { .. } = it {} } }
    { fn f(it: &It) { if let It::Limit { .. } = it {} } }
});

members!(arsenal_cluster::process::Order => {
    { fn f(it: &It) { if let It::Asc { .. } = it {} } }
    { fn f(it: &It) { if let It::Desc { .. } = it {} } }
});

members!(arsenal_cluster::process::Pattern => {
    { fn f() { _ = <It>::matches; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::process::Process => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.children_failed; } }
    { fn f(it: &It) { _ = &it.counts; } }
    { fn f(it: &It) { _ = &it.health; } }
    { fn f(it: &It) { _ = &it.instrumented; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.protected; } }
    { fn f(it: &It) { _ = &it.ractor_name; } }
    { fn f(it: &It) { _ = &it.rank; } }
    { fn f(it: &It) { _ = &it.registered; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_cluster::process::ProcessAddress => {
    { fn f(it: &It) { if let It::Id { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Name { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameOn { 0: _, 1: _, .. } = it {} } }
});

members!(arsenal_cluster::process::ProcessCounters => {
    { fn f(it: &It) { _ = &it.age_ms; } }
    { fn f(it: &It) { _ = &it.busy_ms; } }
    { fn f(it: &It) { _ = &it.handled; } }
    { fn f(it: &It) { _ = &it.handler_times; } }
    { fn f(it: &It) { _ = &it.handling; } }
    { fn f(it: &It) { _ = &it.mailbox_depth; } }
    { fn f(it: &It) { _ = &it.oldest_message_age_ms; } }
    { fn f(it: &It) { _ = &it.paused_for_ms; } }
    { fn f(it: &It) { _ = &it.rates; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.sent; } }
    { fn f(it: &It) { _ = &it.started_at; } }
});

members!(arsenal_cluster::process::ProcessDetail => {
    { fn f(it: &It) { _ = &it.ancestors; } }
    { fn f(it: &It) { _ = &it.child_pids; } }
    { fn f(it: &It) { _ = &it.children_omitted; } }
    { fn f(it: &It) { _ = &it.factory; } }
    { fn f(it: &It) { _ = &it.groups; } }
    { fn f(it: &It) { _ = &it.measured_fully; } }
    { fn f(it: &It) { _ = &it.message_schema; } }
    { fn f(it: &It) { _ = &it.message_type; } }
    { fn f(it: &It) { _ = &it.messages; } }
    { fn f(it: &It) { _ = &it.process; } }
    { fn f(it: &It) { _ = &it.started_from; } }
    { fn f(it: &It) { _ = &it.state_offered; } }
    { fn f(it: &It) { _ = &it.state_schema; } }
    { fn f(it: &It) { _ = &it.state_type; } }
    { fn f(it: &It) { _ = &it.supports_remoting; } }
});

members!(arsenal_cluster::process::ProcessEnd => {
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.waited_ms; } }
});

members!(arsenal_cluster::process::ProcessFailure => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.error; } }
    { fn f(it: &It) { _ = &it.handled; } }
    { fn f(it: &It) { _ = &it.location; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.ran_ms; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_cluster::process::ProcessGroup => {
    { fn f(it: &It) { _ = &it.internal; } }
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.members_total; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_cluster::process::ProcessId => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.local; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_cluster::process::ProcessKind => {
    { fn f(it: &It) { if let It::Internal { .. } = it {} } }
    { fn f(it: &It) { if let It::Supervisor { .. } = it {} } }
    { fn f(it: &It) { if let It::Worker { .. } = it {} } }
});

members!(arsenal_cluster::process::ProcessMeasure => {
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.pid; } }
});

members!(arsenal_cluster::process::ProcessName => {
    { fn f() { _ = <It>::as_str; } }
});

members!(arsenal_cluster::process::ProcessPause => {
    { fn f(it: &It) { _ = &it.handling_for_ms; } }
    { fn f(it: &It) { _ = &it.mailbox_depth; } }
    { fn f(it: &It) { _ = &it.paused; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.until; } }
    { fn f(it: &It) { _ = &it.was_paused; } }
});

members!(arsenal_cluster::process::ProcessPlan => {
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_cluster::process::ProcessQuery => {
    { fn f() { _ = <It>::page; } }
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.after; } }
    { fn f(it: &It) { _ = &it.has_children; } }
    { fn f(it: &It) { _ = &it.health; } }
    { fn f(it: &It) { _ = &it.include_internal; } }
    { fn f(it: &It) { _ = &it.instrumented; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.order; } }
    { fn f(it: &It) { _ = &it.sort; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
    { fn f(it: &It) { _ = &it.window; } }
});

members!(arsenal_cluster::process::ProcessRestart => {
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.previous; } }
});

members!(arsenal_cluster::process::ProcessStart => {
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_cluster::process::ProcessState => {
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.state; } }
    { fn f(it: &It) { _ = &it.state_type; } }
});

members!(arsenal_cluster::process::ProcessStatus => {
    { fn f(it: &It) { if let It::Draining { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
    { fn f(it: &It) { if let It::Starting { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopping { .. } = it {} } }
    { fn f(it: &It) { if let It::Unstarted { .. } = it {} } }
    { fn f(it: &It) { if let It::Upgrading { .. } = it {} } }
});

members!(arsenal_cluster::process::ProcessTable => {
    { fn f() { _ = <It>::counts; } }
    { fn f() { _ = <It>::failures; } }
    { fn f() { _ = <It>::find; } }
    { fn f() { _ = <It>::find_named; } }
    { fn f() { _ = <It>::groups; } }
    { fn f() { _ = <It>::id; } }
    { fn f() { _ = <It>::identify; } }
    { fn f() { _ = <It>::names; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::rank; } }
    { fn f() { _ = <It>::trees; } }
});

members!(arsenal_cluster::process::Rank => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.unit; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_cluster::process::RankUnit => {
    { fn f(it: &It) { if let It::Count { .. } = it {} } }
    { fn f(it: &It) { if let It::Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::Us { .. } = it {} } }
});

members!(arsenal_cluster::process::Ranked => {
    { fn f<Own: It>() { _ = <Own as It>::pid; } }
});

members!(arsenal_cluster::process::Rates => {
    { fn f(it: &It) { _ = &it.busy_share; } }
    { fn f(it: &It) { _ = &it.handled_per_s; } }
    { fn f(it: &It) { _ = &it.over_ms; } }
    { fn f(it: &It) { _ = &it.sent_per_s; } }
});

members!(arsenal_cluster::process::SortKey => {
    { fn f(it: &It) { if let It::Age { .. } = it {} } }
    { fn f(it: &It) { if let It::Busy { .. } = it {} } }
    { fn f(it: &It) { if let It::Children { .. } = it {} } }
    { fn f(it: &It) { if let It::ChildrenFailed { .. } = it {} } }
    { fn f(it: &It) { if let It::Handled { .. } = it {} } }
    { fn f(it: &It) { if let It::HandlerMax { .. } = it {} } }
    { fn f(it: &It) { if let It::HandlerP99 { .. } = it {} } }
    { fn f(it: &It) { if let It::HandlingTime { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxDepth { .. } = it {} } }
    { fn f(it: &It) { if let It::OldestMessageAge { .. } = it {} } }
    { fn f(it: &It) { if let It::Restarts { .. } = it {} } }
    { fn f(it: &It) { if let It::Sent { .. } = it {} } }
});

members!(arsenal_cluster::process::SortedBy => {
    { fn f(it: &It) { if let It::Change { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Failure { .. } = it {} } }
    { fn f(it: &It) { if let It::Number { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Start { .. } = it {} } }
});

members!(arsenal_cluster::process::Sorting => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.order; } }
});

members!(arsenal_cluster::process::Standing => {
    { fn f<T>(it: &It<T>) { _ = &it.row; } }
    { fn f<T>(it: &It<T>) { _ = &it.value; } }
});

members!(arsenal_cluster::process::StartRequest => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_cluster::process::StartedFrom => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
});

members!(arsenal_cluster::process::SupervisedProcess => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.children_failed; } }
    { fn f(it: &It) { _ = &it.children_total; } }
    { fn f(it: &It) { _ = &it.failing; } }
    { fn f(it: &It) { _ = &it.health; } }
    { fn f(it: &It) { _ = &it.instrumented; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.ractor_name; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::process::SupervisionTrees => {
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.roots; } }
    { fn f(it: &It) { _ = &it.shown; } }
});

members!(arsenal_cluster::process::TreesQuery => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.depth; } }
    { fn f(it: &It) { _ = &it.failing; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.root; } }
});

members!(arsenal_cluster::resolution::Resolution => {
    { fn f(it: &It) { _ = &it.adopted; } }
    { fn f(it: &It) { _ = &it.after; } }
    { fn f(it: &It) { _ = &it.asked; } }
    { fn f(it: &It) { _ = &it.before; } }
    { fn f(it: &It) { _ = &it.decides_here; } }
    { fn f(it: &It) { _ = &it.deciding_side; } }
    { fn f(it: &It) { _ = &it.effects; } }
    { fn f(it: &It) { _ = &it.is_done; } }
    { fn f(it: &It) { _ = &it.is_kept; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pending; } }
    { fn f(it: &It) { _ = &it.unreached; } }
    { fn f(it: &It) { _ = &it.verdict_before; } }
    { fn f(it: &It) { _ = &it.warnings; } }
});

members!(arsenal_cluster::resolution::VoterList => {
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_cluster::resolution::VotersRefused => {
    { fn f(it: &It) { if let It::Observer { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::sandbox::ChildRequest => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.count; } }
});

members!(arsenal_cluster::sandbox::Count => {
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::sandbox::PlacementStrategy => {
    { fn f(it: &It) { if let It::Spread { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::Sandbox => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.created_at; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.owner; } }
    { fn f(it: &It) { _ = &it.placement_strategy; } }
    { fn f(it: &It) { _ = &it.shares; } }
});

members!(arsenal_cluster::sandbox::SandboxDeleted => {
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.pending; } }
    { fn f(it: &It) { _ = &it.stopped; } }
});

members!(arsenal_cluster::sandbox::SandboxId => {
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::owner; } }
});

members!(arsenal_cluster::sandbox::SandboxRequest => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.placement_strategy; } }
});

members!(arsenal_cluster::sandbox::Share => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_cluster::sandbox::ShareChild => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.first; } }
});

members!(arsenal_cluster::sandbox::ShareRequest => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.owner_generation; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_cluster::sandbox::ShareStarted => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.processes; } }
});

members!(arsenal_cluster::sandbox::ShareState => {
    { fn f(it: &It) { if let It::Lost { .. } = it {} } }
    { fn f(it: &It) { if let It::Started { .. } = it {} } }
    { fn f(it: &It) { if let It::Unreachable { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::ShareStopped => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.stopped; } }
});

members!(arsenal_cluster::simulation::Links => {
    { fn f() { _ = <It<'_>>::cut; } }
    { fn f() { _ = <It<'_>>::cut_one_way; } }
    { fn f() { _ = <It<'_>>::heal; } }
    { fn f() { _ = <It<'_>>::partition; } }
    { fn f() { _ = <It<'_>>::set; } }
    { fn f() { _ = <It<'_>>::set_all; } }
    { fn f() { _ = <It<'_>>::stall; } }
});

members!(arsenal_cluster::simulation::Place => {
    { fn f<'a>(it: &It) { _ = &it.addresses; } }
    { fn f<'a>(it: &It) { _ = &it.name; } }
    { fn f<'a>(it: &It) { _ = &it.slot; } }
});

members!(arsenal_cluster::simulation::SimulatedCluster => {
    { fn f() { _ = <It>::add; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::start; } }
    { fn f() { _ = <It>::wall_clock; } }
    { fn f() { _ = <It>::world; } }
    { fn f() { _ = <It>::world_mut; } }
    { fn f(a2: impl std::ops::FnMut(&It) -> bool) { _ = <It>::run_until(any(), any(), a2); } }
    { fn f<F>(a2: impl std::ops::FnOnce(&arsenal_cluster::node::Node) -> F) where F: std::future::Future<Output: std::marker::Send> + std::marker::Send + 'static { _ = <It>::begin::<F>(any(), any(), a2); } }
    { fn f<F>(a3: impl std::ops::FnOnce(&arsenal_cluster::node::Node) -> F) where F: std::future::Future<Output: std::marker::Send> + std::marker::Send + 'static { _ = <It>::ask::<F>(any(), any(), any(), a3); } }
});

members!(arsenal_cluster::simulation::World => {
    { fn f<T, E: std::convert::From<std::io::Error>>(a2: impl std::ops::AsyncFnOnce(std::sync::Arc<arsenal_cluster::network::sim::SimNetwork>) -> std::result::Result<T, E>) { _ = <It<T>>::start::<E>(any(), any(), a2); } }
    { fn f<T>() { _ = <It<T>>::add; } }
    { fn f<T>() { _ = <It<T>>::address; } }
    { fn f<T>() { _ = <It<T>>::freeze; } }
    { fn f<T>() { _ = <It<T>>::generation; } }
    { fn f<T>() { _ = <It<T>>::is_empty; } }
    { fn f<T>() { _ = <It<T>>::is_frozen; } }
    { fn f<T>() { _ = <It<T>>::is_running; } }
    { fn f<T>() { _ = <It<T>>::kill; } }
    { fn f<T>() { _ = <It<T>>::len; } }
    { fn f<T>() { _ = <It<T>>::links; } }
    { fn f<T>() { _ = <It<T>>::name; } }
    { fn f<T>() { _ = <It<T>>::new; } }
    { fn f<T>() { _ = <It<T>>::node; } }
    { fn f<T>() { _ = <It<T>>::now; } }
    { fn f<T>() { _ = <It<T>>::reset; } }
    { fn f<T>() { _ = <It<T>>::run; } }
    { fn f<T>() { _ = <It<T>>::runtime; } }
    { fn f<T>() { _ = <It<T>>::settle; } }
    { fn f<T>() { _ = <It<T>>::thaw; } }
    { fn f<T>() { _ = <It<T>>::traffic; } }
    { fn f<T>() { _ = <It<T>>::wires; } }
});

members!(arsenal_cluster::simulation::live::Addressed => {
    { fn f(it: &It) { _ = &it.entry; } }
    { fn f(it: &It) { _ = &it.mode; } }
});

members!(arsenal_cluster::simulation::live::ClockStatus => {
    { fn f(it: &It) { _ = &it.behind; } }
    { fn f(it: &It) { _ = &it.given_up_ms; } }
    { fn f(it: &It) { _ = &it.paused; } }
    { fn f(it: &It) { _ = &it.shows; } }
    { fn f(it: &It) { _ = &it.speed; } }
    { fn f(it: &It) { _ = &it.speed_reached; } }
    { fn f(it: &It) { _ = &it.virtual_ms; } }
});

members!(arsenal_cluster::simulation::live::EndedSimulation => {
    { fn f(it: &It) { _ = &it.node_count; } }
    { fn f(it: &It) { _ = &it.seed; } }
    { fn f(it: &It) { _ = &it.virtual_ms; } }
});

members!(arsenal_cluster::simulation::live::LinkSettings => {
    { fn f(it: &It) { _ = &it.delay; } }
    { fn f(it: &It) { _ = &it.duplication; } }
    { fn f(it: &It) { _ = &it.jitter; } }
    { fn f(it: &It) { _ = &it.loss; } }
    { fn f(it: &It) { _ = &it.reordering; } }
});

members!(arsenal_cluster::simulation::live::LinkStatus => {
    { fn f(it: &It) { _ = &it.cut; } }
    { fn f(it: &It) { _ = &it.delay_ms; } }
    { fn f(it: &It) { _ = &it.duplication; } }
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.jitter_ms; } }
    { fn f(it: &It) { _ = &it.loss; } }
    { fn f(it: &It) { _ = &it.reordering; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_cluster::simulation::live::Obstacle => {
    { fn f(it: &It) { if let It::ClockStands { .. } = it {} } }
    { fn f(it: &It) { if let It::Frozen { .. } = it {} } }
});

members!(arsenal_cluster::simulation::live::SimulatedNode => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_cluster::simulation::live::SimulatedState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Frozen { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
});

members!(arsenal_cluster::simulation::live::Simulation => {
    { fn f() { _ = <It>::end; } }
    { fn f() { _ = <It>::fail; } }
    { fn f() { _ = <It>::freeze; } }
    { fn f() { _ = <It>::heal; } }
    { fn f() { _ = <It>::is_alive; } }
    { fn f() { _ = <It>::names; } }
    { fn f() { _ = <It>::obstacle; } }
    { fn f() { _ = <It>::partition; } }
    { fn f() { _ = <It>::pause; } }
    { fn f() { _ = <It>::recover; } }
    { fn f() { _ = <It>::resume; } }
    { fn f() { _ = <It>::set_links; } }
    { fn f() { _ = <It>::set_speed; } }
    { fn f(a0: arsenal_cluster::simulation::live::SimulationPlan) { _ = <It>::start(a0); } }
    { fn f() { _ = <It>::status; } }
    { fn f() { _ = <It>::step; } }
    { fn f() { _ = <It>::thaw; } }
    { fn f<F>(a2: impl std::ops::FnOnce(std::sync::Arc<arsenal_core::context::NodeParts>) -> F + std::marker::Send + 'static) where F: std::future::Future<Output: std::marker::Send> + std::marker::Send + 'static { _ = <It>::run_on::<F>(any(), any(), a2); } }
});

members!(arsenal_cluster::simulation::live::SimulationError => {
    { fn f(it: &It) { if let It::Absent { .. } = it {} } }
    { fn f(it: &It) { if let It::Busy { .. } = it {} } }
    { fn f(it: &It) { if let It::ClockRuns { .. } = it {} } }
    { fn f(it: &It) { if let It::Ended { .. } = it {} } }
    { fn f(it: &It) { if let It::Exists { .. } = it {} } }
    { fn f(it: &It) { if let It::NobodyRuns { .. } = it {} } }
    { fn f(it: &It) { if let It::Start { 0: _, 1: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Stepping { .. } = it {} } }
    { fn f(it: &It) { if let It::Stuck { .. } = it {} } }
    { fn f(it: &It) { if let It::Thread { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unavailable { node: _, state: _, .. } = it {} } }
    { fn f(it: &It) { if let It::UnknownNode { node: _, known: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unsupported { .. } = it {} } }
    { fn f(it: &It) { if let It::WrongState { node: _, state: _, .. } = it {} } }
});

members!(arsenal_cluster::simulation::live::SimulationPlan => {
    { fn f(it: &It) { _ = &it.elsewhere; } }
    { fn f(it: &It) { _ = &it.make; } }
    { fn f(it: &It) { _ = &it.node_count; } }
    { fn f(it: &It) { _ = &it.now; } }
    { fn f(it: &It) { _ = &it.seed; } }
});

members!(arsenal_cluster::simulation::live::SimulationStatus => {
    { fn f(it: &It) { _ = &it.age_ms; } }
    { fn f(it: &It) { _ = &it.clock; } }
    { fn f(it: &It) { _ = &it.links; } }
    { fn f(it: &It) { _ = &it.made_at; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.seed; } }
});

members!(arsenal_cluster::simulation::live::Simulations => {
    { fn f() { _ = <It>::address_real; } }
    { fn f() { _ = <It>::address_simulated; } }
    { fn f() { _ = <It>::addressed; } }
    { fn f() { _ = <It>::current; } }
    { fn f() { _ = <It>::end; } }
    { fn f() { _ = <It>::is_simulated; } }
    { fn f() { _ = <It>::make; } }
});

members!(arsenal_cluster::simulation::live::Split => {
    { fn f() { _ = <It>::of; } }
    { fn f() { _ = <It>::refuse_unknown; } }
    { fn f(it: &It) { if let It::Groups { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OneWay { from: _, to: _, .. } = it {} } }
});

members!(arsenal_cluster::simulation::live::Stepped => {
    { fn f(it: &It) { _ = &it.clock; } }
    { fn f(it: &It) { _ = &it.passed_ms; } }
});

members!(arsenal_cluster::topology::Connection => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.missed; } }
    { fn f(it: &It) { _ = &it.round_trip_ms; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_cluster::topology::NodeInfo => {
    { fn f(it: &It) { _ = &it.cluster_address; } }
    { fn f(it: &It) { _ = &it.facts_age_ms; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.http_address; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.os_process; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.registry; } }
    { fn f(it: &It) { _ = &it.resources; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.version; } }
});

members!(arsenal_cluster::topology::PartitionSide => {
    { fn f(it: &It) { _ = &it.members; } }
});

members!(arsenal_cluster::topology::RegistryInfo => {
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.names; } }
});

members!(arsenal_cluster::topology::Topology => {
    { fn f(it: &It) { _ = &it.connections; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.partitions; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
});

members!(arsenal_cluster::trace::ChromeEvent => {
    { fn f(it: &It) { _ = &it.args; } }
    { fn f(it: &It) { _ = &it.bp; } }
    { fn f(it: &It) { _ = &it.cat; } }
    { fn f(it: &It) { _ = &it.dur; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.ph; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.s; } }
    { fn f(it: &It) { _ = &it.tid; } }
    { fn f(it: &It) { _ = &it.ts; } }
});

members!(arsenal_cluster::trace::ChromeMetadata => {
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.is_running; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_cluster::trace::ChromeTrace => {
    { fn f(it: &It) { _ = &it.display_time_unit; } }
    { fn f(it: &It) { _ = &it.metadata; } }
    { fn f(it: &It) { _ = &it.trace_events; } }
});

members!(arsenal_cluster::trace::NodeSession => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.ended_at; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.started_at; } }
});

members!(arsenal_cluster::trace::SessionEnd => {
    { fn f(it: &It) { if let It::Events { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessEnded { .. } = it {} } }
    { fn f(it: &It) { if let It::Request { .. } = it {} } }
    { fn f(it: &It) { if let It::Time { .. } = it {} } }
});

members!(arsenal_cluster::trace::SessionId => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::trace::SessionShare => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.ended_at; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.plan; } }
    { fn f(it: &It) { _ = &it.started_at; } }
});

members!(arsenal_cluster::trace::Sessions => {
    { fn f() { _ = <It>::end; } }
    { fn f() { _ = <It>::events; } }
    { fn f() { _ = <It>::find; } }
    { fn f() { _ = <It>::list; } }
    { fn f() { _ = <It>::start; } }
    { fn f() { _ = <It>::watch; } }
});

members!(arsenal_cluster::trace::ShareEvents => {
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.share; } }
});

members!(arsenal_cluster::trace::TraceEvent => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.at_us; } }
    { fn f(it: &It) { _ = &it.duration_us; } }
    { fn f(it: &It) { _ = &it.error; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.number; } }
    { fn f(it: &It) { _ = &it.parent_span_id; } }
    { fn f(it: &It) { _ = &it.payload; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.span_id; } }
    { fn f(it: &It) { _ = &it.to; } }
    { fn f(it: &It) { _ = &it.trace_id; } }
    { fn f(it: &It) { _ = &it.waited_us; } }
});

members!(arsenal_cluster::trace::TraceEvents => {
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_cluster::trace::TraceKind => {
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Handled { .. } = it {} } }
    { fn f(it: &It) { if let It::Received { .. } = it {} } }
    { fn f(it: &It) { if let It::Replied { .. } = it {} } }
    { fn f(it: &It) { if let It::Sent { .. } = it {} } }
    { fn f(it: &It) { if let It::Spawned { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
});

members!(arsenal_cluster::trace::TracePlan => {
    { fn f() { _ = <It>::concerns; } }
    { fn f() { _ = <It>::follows; } }
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.max_events; } }
    { fn f(it: &It) { _ = &it.messages; } }
    { fn f(it: &It) { _ = &it.on; } }
    { fn f(it: &It) { _ = &it.payloads; } }
    { fn f(it: &It) { _ = &it.sampling; } }
});

members!(arsenal_cluster::trace::TraceSession => {
    { fn f() { _ = <It>::of; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.is_running; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.plan; } }
});

members!(arsenal_cluster::trace::Traced => {
    { fn f(it: &It) { if let It::Process { pid: _, follow: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Type { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::trace::TypePattern => {
    { fn f() { _ = <It>::as_str; } }
});

members!(arsenal_core::answer::DryRun => {
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.partition; } }
});

members!(arsenal_core::answer::DryRunNode => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reachable; } }
});

members!(arsenal_core::answer::DryRunPartition => {
    { fn f(it: &It) { _ = &it.needs; } }
    { fn f(it: &It) { _ = &it.verdict; } }
});

members!(arsenal_core::answer::Emitted => {
    { fn f(it: &It) { if let It::Event { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Failed { 0: _, .. } = it {} } }
});

members!(arsenal_core::answer::EncodedEvent => {
    { fn f(it: &It) { _ = &it.data; } }
    { fn f(it: &It) { _ = &it.id; } }
});

members!(arsenal_core::answer::EventStream => {
    { fn f(a0: impl futures_util::Stream<Item = std::result::Result<arsenal_core::answer::Emitted, arsenal_core::OperationError>> + std::marker::Send + 'static) { _ = <It>::new(a0); } }
});

members!(arsenal_core::answer::Gather => {
    { fn f(it: &It) { if let It::Pages { .. } = it {} } }
    { fn f(it: &It) { if let It::PerNode { .. } = it {} } }
    { fn f(it: &It) { if let It::With { 0: _, .. } = it {} } }
});

members!(arsenal_core::answer::GatherFn => {
    { fn f(it: &It) { _ = &it.output; } }
    { fn f(it: &It) { _ = &it.run; } }
});

members!(arsenal_core::answer::NodeCount => {
    { fn f(it: &It) { _ = &it.answered; } }
    { fn f(it: &It) { _ = &it.asked; } }
});

members!(arsenal_core::answer::NodeEvent => {
    { fn f<T>(it: &It<T>) { _ = &it.data; } }
    { fn f<T>(it: &It<T>) { _ = &it.node; } }
});

members!(arsenal_core::answer::Reply => {
    { fn f() { _ = <It>::into_events; } }
    { fn f() { _ = <It>::into_json; } }
    { fn f(it: &It) { if let It::DryRun { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Json { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Replayed { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Stream { 0: _, .. } = it {} } }
    { fn f<T: serde::Serialize>() { _ = <It>::json::<T>; } }
});

members!(arsenal_core::arguments::Arguments => {
    { fn f<'a>(it: &It) { if let It::Http { template: _, path: _, query: _, headers: _, body: _, .. } = it {} } }
    { fn f<'a>(it: &It) { if let It::Json { 0: _, .. } = it {} } }
});

members!(arsenal_core::arguments::HttpArguments => {
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.query; } }
    { fn f(it: &It) { _ = &it.template; } }
});

members!(arsenal_core::arguments::OwnedArguments => {
    { fn f() { _ = <It>::borrowed; } }
    { fn f() { _ = <It>::copied; } }
    { fn f(it: &It) { if let It::Http { request: _, headers: _, body: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Json { 0: _, .. } = it {} } }
});

members!(arsenal_core::call::Gathering => {
    { fn f<T, Own: It<T>>() { _ = <Own as It<T>>::gather; } }
    { fn f<T, Own: It<T>>(_: &<Own as It<T>>::Output) {  } }
});

members!(arsenal_core::call::Operation => {
    { fn f<Own: It>() { _ = <Own as It>::parameters; } }
    { fn f<Own: It>(_: &<Own as It>::Answer) {  } }
    { fn f<Own: It>(_: &<Own as It>::Error) {  } }
    { fn f<Own: It>(_: &<Own as It>::Input) {  } }
    { fn f<Own: It>(_: &<Own as It>::States) {  } }
});

members!(arsenal_core::call::StateOf => {
    { fn f<Own: It>(_: &<Own as It>::Value) {  } }
});

members!(arsenal_core::call::States => {
    { fn f<Own: It>() { _ = <Own as It>::of; } }
    { fn f<Own: It>(_: &<Own as It>::Values) {  } }
});

members!(arsenal_core::context::Invocation => {
    { fn f() { _ = <It>::new; } }
    { fn f(it: &It) { _ = &it.deadline; } }
    { fn f(it: &It) { _ = &it.idempotency_key; } }
    { fn f(it: &It) { _ = &it.is_dry_run; } }
    { fn f(it: &It) { _ = &it.is_from_peer; } }
    { fn f(it: &It) { _ = &it.last_event_id; } }
    { fn f(it: &It) { _ = &it.principal; } }
    { fn f(it: &It) { _ = &it.request_id; } }
    { fn f(it: &It) { _ = &it.trace; } }
});

members!(arsenal_core::context::NodeParts => {
    { fn f() { _ = <It>::close_streams; } }
    { fn f() { _ = <It>::end_runs; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::own_context; } }
    { fn f() { _ = <It>::streams_closed; } }
    { fn f() { _ = <It>::with_hooks; } }
    { fn f() { _ = <It>::with_wall_clock; } }
    { fn f(it: &It) { _ = &it.cluster; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.registry; } }
    { fn f(it: &It) { _ = &it.services; } }
});

members!(arsenal_core::context::Services => {
    { fn f<T: std::marker::Send + std::marker::Sync + 'static>() { _ = <It>::get::<T>; } }
    { fn f<T: std::marker::Send + std::marker::Sync + 'static>() { _ = <It>::with::<T>; } }
});

members!(arsenal_core::decode::ItemsValue => {
    { fn f<Own: It>() { _ = <Own as It>::HAS_PLACES; } }
    { fn f<Own: It>() { _ = <Own as It>::items; } }
    { fn f<Own: It>(_: &<Own as It>::Item) {  } }
});

members!(arsenal_core::decode::LengthValue => {
    { fn f<Own: It>() { _ = <Own as It>::length; } }
});

members!(arsenal_core::decode::Misread => {
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.pointer; } }
});

members!(arsenal_core::decode::Numeric => {
    { fn f(it: &It) { if let It::Float { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Signed { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unsigned { 0: _, .. } = it {} } }
});

members!(arsenal_core::decode::Parameters => {
    { fn f<Own: It>() { _ = <Own as It>::NAME; } }
    { fn f<Own: It>() { _ = <Own as It>::PARAMETERS; } }
    { fn f<P: arsenal_core::decode::Place, Own: It>(_: &<Own as It>::Slots::<P>) {  } }
});

members!(arsenal_core::decode::PatternValue => {
    { fn f<Own: It>() { _ = <Own as It>::text; } }
});

members!(arsenal_core::decode::RangeValue => {
    { fn f<Own: It>() { _ = <Own as It>::numeric; } }
});

members!(arsenal_core::decode::Subject => {
    { fn f(it: &It) { if let It::Blueprint { .. } = it {} } }
    { fn f(it: &It) { if let It::Operation { .. } = it {} } }
    { fn f(it: &It) { if let It::Struct { 0: _, .. } = it {} } }
});

members!(arsenal_core::decode::UnknownNames => {
    { fn f(it: &It) { if let It::Ignored { .. } = it {} } }
    { fn f(it: &It) { if let It::Refused { .. } = it {} } }
});

members!(arsenal_core::dispatch::Answered => {
    { fn f(it: &It) { _ = &it.is_partial; } }
    { fn f(it: &It) { _ = &it.is_stale; } }
    { fn f(it: &It) { _ = &it.reply; } }
});

members!(arsenal_core::envelope::Envelope => {
    { fn f() { _ = <It>::decode; } }
    { fn f() { _ = <It>::encode; } }
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.idempotency_key; } }
    { fn f(it: &It) { _ = &it.last_event_id; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.principal; } }
    { fn f(it: &It) { _ = &it.request_id; } }
    { fn f(it: &It) { _ = &it.schema_digest; } }
    { fn f(it: &It) { _ = &it.sent_at_ms; } }
    { fn f(it: &It) { _ = &it.time_left_ms; } }
    { fn f(it: &It) { _ = &it.trace_context; } }
});

members!(arsenal_core::envelope::EnvelopeError => {
    { fn f(it: &It) { if let It::Malformed { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Version { 0: _, .. } = it {} } }
});

members!(arsenal_core::envelope::StreamItem => {
    { fn f() { _ = <It>::decode; } }
    { fn f() { _ = <It>::encode; } }
    { fn f(it: &It) { if let It::Event { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Failed { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Opened { .. } = it {} } }
});

members!(arsenal_core::error::Code => {
    { fn f() { _ = <It>::as_str; } }
    { fn f() { _ = <It>::from_parts; } }
    { fn f() { _ = <It>::ran; } }
    { fn f() { _ = <It>::status; } }
    { fn f(a0: impl std::convert::Into<std::borrow::Cow<'static, str>>) { _ = <It>::custom(a0, any()); } }
    { fn f(it: &It) { if let It::ClusterForming { .. } = it {} } }
    { fn f(it: &It) { if let It::ClusterUnstable { .. } = it {} } }
    { fn f(it: &It) { if let It::Conflict { .. } = it {} } }
    { fn f(it: &It) { if let It::Custom { code: _, status: _, .. } = it {} } }
    { fn f(it: &It) { if let It::DistributedExit { .. } = it {} } }
    { fn f(it: &It) { if let It::DistributedTimeout { .. } = it {} } }
    { fn f(it: &It) { if let It::Forbidden { .. } = it {} } }
    { fn f(it: &It) { if let It::Gone { .. } = it {} } }
    { fn f(it: &It) { if let It::Internal { .. } = it {} } }
    { fn f(it: &It) { if let It::InvalidInput { .. } = it {} } }
    { fn f(it: &It) { if let It::Malformed { .. } = it {} } }
    { fn f(it: &It) { if let It::MethodNotAllowed { .. } = it {} } }
    { fn f(it: &It) { if let It::MinorityPartition { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeRequired { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeUnavailable { .. } = it {} } }
    { fn f(it: &It) { if let It::NotAcceptable { .. } = it {} } }
    { fn f(it: &It) { if let It::NotFound { .. } = it {} } }
    { fn f(it: &It) { if let It::Overloaded { .. } = it {} } }
    { fn f(it: &It) { if let It::RateLimited { .. } = it {} } }
    { fn f(it: &It) { if let It::RequestTimeout { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::TooLarge { .. } = it {} } }
    { fn f(it: &It) { if let It::Unauthenticated { .. } = it {} } }
    { fn f(it: &It) { if let It::UnsupportedMediaType { .. } = it {} } }
});

members!(arsenal_core::error::ErrorCases => {
    { fn f<Own: It>() { _ = <Own as It>::CASES; } }
    { fn f<Own: It>() { _ = <Own as It>::into_error; } }
});

members!(arsenal_core::error::Failure => {
    { fn f() { _ = <It>::of_call; } }
    { fn f() { _ = <It>::of_error; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.ran; } }
});

members!(arsenal_core::error::InvalidInput => {
    { fn f() { _ = <It>::is_malformed; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::violations; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::malformed(a0); } }
});

members!(arsenal_core::error::Problem => {
    { fn f(it: &It) { _ = &it.cluster; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.failures_omitted; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.request_id; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.suggestion; } }
    { fn f(it: &It) { _ = &it.title; } }
    { fn f(it: &It) { _ = &it.violations; } }
});

members!(arsenal_core::error::Violation => {
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::of_body(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>, a2: impl std::convert::Into<std::string::String>) { _ = <It>::of(any(), a1, a2); } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.place; } }
    { fn f(it: &It) { _ = &it.pointer; } }
});

members!(arsenal_core::error::ViolationPlace => {
    { fn f(it: &It) { if let It::Body { .. } = it {} } }
    { fn f(it: &It) { if let It::Header { .. } = it {} } }
    { fn f(it: &It) { if let It::Path { .. } = it {} } }
    { fn f(it: &It) { if let It::Query { .. } = it {} } }
});

members!(arsenal_core::hooks::Hooks => {
    { fn f() { _ = <It>::new; } }
    { fn f(a2: impl std::ops::Fn(&'static arsenal_core::spec::OperationSpec, &arsenal_core::prelude::NodeContext, arsenal_core::hooks::Outcome<'_>, std::time::Duration) + std::marker::Send + std::marker::Sync + 'static) { _ = <It>::after(any(), any(), a2); } }
    { fn f<F>(a2: impl std::ops::Fn(&'static arsenal_core::spec::OperationSpec, arsenal_core::prelude::NodeContext) -> F + std::marker::Send + std::marker::Sync + 'static) where F: std::future::Future<Output = std::result::Result<(), arsenal_core::OperationError>> + std::marker::Send + 'static { _ = <It>::before::<F>(any(), any(), a2); } }
});

members!(arsenal_core::hooks::Outcome => {
    { fn f<'a>(it: &It) { if let It::Answered { .. } = it {} } }
    { fn f<'a>(it: &It) { if let It::Cancelled { .. } = it {} } }
    { fn f<'a>(it: &It) { if let It::Failed { 0: _, .. } = it {} } }
});

members!(arsenal_core::hooks::Scope => {
    { fn f() { _ = <It>::all; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::operation(a0); } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::tag(a0); } }
});

members!(arsenal_core::http::Refusal => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_core::membership::Alone => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_core::membership::CallError => {
    { fn f() { _ = <It>::ran; } }
    { fn f(it: &It) { if let It::Late { .. } = it {} } }
    { fn f(it: &It) { if let It::Lost { .. } = it {} } }
    { fn f(it: &It) { if let It::Overloaded { .. } = it {} } }
    { fn f(it: &It) { if let It::TimedOut { .. } = it {} } }
    { fn f(it: &It) { if let It::TooLarge { .. } = it {} } }
    { fn f(it: &It) { if let It::Unavailable { .. } = it {} } }
});

members!(arsenal_core::membership::Cluster => {
    { fn f<Own: It>() { _ = <Own as It>::call; } }
    { fn f<Own: It>() { _ = <Own as It>::open; } }
    { fn f<Own: It>() { _ = <Own as It>::owner; } }
    { fn f<Own: It>() { _ = <Own as It>::view; } }
});

members!(arsenal_core::membership::Member => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_core::membership::MembershipView => {
    { fn f() { _ = <It>::member; } }
    { fn f(it: &It) { _ = &it.left; } }
    { fn f(it: &It) { _ = &it.me; } }
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.quorum; } }
});

members!(arsenal_core::membership::Mode => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Cluster { .. } = it {} } }
    { fn f(it: &It) { if let It::Simulated { .. } = it {} } }
});

members!(arsenal_core::membership::Named => {
    { fn f(it: &It) { _ = &it.is_for_change; } }
    { fn f(it: &It) { _ = &it.text; } }
});

members!(arsenal_core::membership::NodeStatus => {
    { fn f() { _ = <It>::is_callable; } }
    { fn f(it: &It) { if let It::Down { .. } = it {} } }
    { fn f(it: &It) { if let It::Left { .. } = it {} } }
    { fn f(it: &It) { if let It::Partitioned { .. } = it {} } }
    { fn f(it: &It) { if let It::Suspect { .. } = it {} } }
    { fn f(it: &It) { if let It::Up { .. } = it {} } }
});

members!(arsenal_core::membership::Quorum => {
    { fn f(it: &It) { _ = &it.expected; } }
    { fn f(it: &It) { _ = &it.live; } }
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.verdict; } }
});

members!(arsenal_core::membership::Ran => {
    { fn f(it: &It) { if let It::No { .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { .. } = it {} } }
    { fn f(it: &It) { if let It::Yes { .. } = it {} } }
});

members!(arsenal_core::membership::Verdict => {
    { fn f(it: &It) { if let It::Forming { .. } = it {} } }
    { fn f(it: &It) { if let It::Majority { .. } = it {} } }
    { fn f(it: &It) { if let It::Minority { .. } = it {} } }
    { fn f(it: &It) { if let It::Solo { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::Unstable { .. } = it {} } }
    { fn f(it: &It) { if let It::Whole { .. } = it {} } }
});

members!(arsenal_core::pattern::Pattern => {
    { fn f() { _ = <It>::as_str; } }
    { fn f() { _ = <It>::error; } }
    { fn f() { _ = <It>::matches; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_core::principal::Principal => {
    { fn f() { _ = <It>::is_authenticated; } }
    { fn f() { _ = <It>::local_reader; } }
    { fn f() { _ = <It>::name; } }
    { fn f() { _ = <It>::nobody; } }
    { fn f() { _ = <It>::node; } }
    { fn f() { _ = <It>::role; } }
    { fn f(a0: impl std::convert::Into<std::sync::Arc<str>>) { _ = <It>::new(a0, any()); } }
});

members!(arsenal_core::principal::Role => {
    { fn f(it: &It) { if let It::Admin { .. } = it {} } }
    { fn f(it: &It) { if let It::Nobody { .. } = it {} } }
    { fn f(it: &It) { if let It::Operate { .. } = it {} } }
    { fn f(it: &It) { if let It::Read { .. } = it {} } }
});

members!(arsenal_core::registry::Registry => {
    { fn f() { _ = <It>::admit_version; } }
    { fn f() { _ = <It>::api_version; } }
    { fn f() { _ = <It>::by_tag; } }
    { fn f() { _ = <It>::check_states; } }
    { fn f() { _ = <It>::from_linked; } }
    { fn f() { _ = <It>::from_specs; } }
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::in_api_version; } }
    { fn f() { _ = <It>::in_version; } }
    { fn f() { _ = <It>::nearest; } }
    { fn f() { _ = <It>::operations; } }
    { fn f() { _ = <It>::packages; } }
    { fn f() { _ = <It>::search; } }
    { fn f() { _ = <It>::with_api_version; } }
});

members!(arsenal_core::registry::RegistryError => {
    { fn f() { _ = <It>::problems; } }
});

members!(arsenal_core::registry::TooNew => {
    { fn f() { _ = <It>::violation; } }
    { fn f(it: &It) { _ = &it.newest; } }
});

members!(arsenal_core::request_id::RequestId => {
    { fn f() { _ = <It>::as_str; } }
    { fn f() { _ = <It>::from_client; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_core::spec::Access => {
    { fn f(it: &It) { if let It::Admin { .. } = it {} } }
    { fn f(it: &It) { if let It::Operate { .. } = it {} } }
    { fn f(it: &It) { if let It::Read { .. } = it {} } }
});

members!(arsenal_core::spec::Answers => {
    { fn f(it: &It) { if let It::Once { .. } = it {} } }
    { fn f(it: &It) { if let It::Stream { is_resumable: _, .. } = it {} } }
});

members!(arsenal_core::spec::Date => {
    { fn f(it: &It) { _ = &it.day; } }
    { fn f(it: &It) { _ = &it.http; } }
    { fn f(it: &It) { _ = &it.structured; } }
});

members!(arsenal_core::spec::ErrorCase => {
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_core::spec::Limits => {
    { fn f() { _ = <It>::DEFAULT; } }
    { fn f(it: &It) { _ = &it.body_bytes_max; } }
    { fn f(it: &It) { _ = &it.concurrency; } }
    { fn f(it: &It) { _ = &it.rate; } }
});

members!(arsenal_core::spec::Location => {
    { fn f() { _ = <It>::is_in_body; } }
    { fn f() { _ = <It>::place; } }
    { fn f(it: &It) { if let It::Body { .. } = it {} } }
    { fn f(it: &It) { if let It::Header { .. } = it {} } }
    { fn f(it: &It) { if let It::Path { .. } = it {} } }
    { fn f(it: &It) { if let It::Query { .. } = it {} } }
    { fn f(it: &It) { if let It::RawBody { .. } = it {} } }
    { fn f(it: &It) { if let It::WholeBody { .. } = it {} } }
});

members!(arsenal_core::spec::Method => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Delete { .. } = it {} } }
    { fn f(it: &It) { if let It::Get { .. } = it {} } }
    { fn f(it: &It) { if let It::Patch { .. } = it {} } }
    { fn f(it: &It) { if let It::Post { .. } = it {} } }
    { fn f(it: &It) { if let It::Put { .. } = it {} } }
});

members!(arsenal_core::spec::Number => {
    { fn f(it: &It) { if let It::Float { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Integer { 0: _, .. } = it {} } }
});

members!(arsenal_core::spec::OperationSpec => {
    { fn f() { _ = <It>::has_body; } }
    { fn f() { _ = <It>::is_stream; } }
    { fn f() { _ = <It>::parameter; } }
    { fn f() { _ = <It>::raw_body; } }
    { fn f(it: &It) { _ = &it.access; } }
    { fn f(it: &It) { _ = &it.aliases; } }
    { fn f(it: &It) { _ = &it.answers; } }
    { fn f(it: &It) { _ = &it.call; } }
    { fn f(it: &It) { _ = &it.check; } }
    { fn f(it: &It) { _ = &it.deprecated_from; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.error_cases; } }
    { fn f(it: &It) { _ = &it.gather; } }
    { fn f(it: &It) { _ = &it.is_deprecated; } }
    { fn f(it: &It) { _ = &it.is_idempotent; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.method; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.output; } }
    { fn f(it: &It) { _ = &it.parameters; } }
    { fn f(it: &It) { _ = &it.partition; } }
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.rehearse; } }
    { fn f(it: &It) { _ = &it.require; } }
    { fn f(it: &It) { _ = &it.source; } }
    { fn f(it: &It) { _ = &it.states; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.summary; } }
    { fn f(it: &It) { _ = &it.sunset; } }
    { fn f(it: &It) { _ = &it.tag; } }
    { fn f(it: &It) { _ = &it.target; } }
    { fn f(it: &It) { _ = &it.timeout; } }
    { fn f(it: &It) { _ = &it.versions; } }
});

members!(arsenal_core::spec::Parameter => {
    { fn f() { _ = <It>::is_required; } }
    { fn f(it: &It) { _ = &it.default; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.example; } }
    { fn f(it: &It) { _ = &it.is_deprecated; } }
    { fn f(it: &It) { _ = &it.is_optional; } }
    { fn f(it: &It) { _ = &it.location; } }
    { fn f(it: &It) { _ = &it.media_type; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.rules; } }
    { fn f(it: &It) { _ = &it.schema; } }
});

members!(arsenal_core::spec::Partition => {
    { fn f(it: &It) { if let It::Any { .. } = it {} } }
    { fn f(it: &It) { if let It::Majority { .. } = it {} } }
});

members!(arsenal_core::spec::Rate => {
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.per; } }
});

members!(arsenal_core::spec::Require => {
    { fn f(it: &It) { if let It::All { .. } = it {} } }
    { fn f(it: &It) { if let It::Any { .. } = it {} } }
    { fn f(it: &It) { if let It::Majority { .. } = it {} } }
});

members!(arsenal_core::spec::Rule => {
    { fn f(it: &It) { if let It::Items { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Length { min: _, max: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Pattern { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Range { min: _, max: _, .. } = it {} } }
});

members!(arsenal_core::spec::Source => {
    { fn f(it: &It) { _ = &it.file; } }
    { fn f(it: &It) { _ = &it.line; } }
    { fn f(it: &It) { _ = &it.package; } }
});

members!(arsenal_core::spec::StateRequirement => {
    { fn f(it: &It) { _ = &it.is_present; } }
    { fn f(it: &It) { _ = &it.type_name; } }
});

members!(arsenal_core::spec::Target => {
    { fn f(it: &It) { if let It::AllNodes { only: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Any { .. } = it {} } }
    { fn f(it: &It) { if let It::Here { .. } = it {} } }
    { fn f(it: &It) { if let It::Node { parameter: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Owner { parameter: _, .. } = it {} } }
});

members!(arsenal_core::spec::Version => {
    { fn f(it: &It) { _ = &it.major; } }
    { fn f(it: &It) { _ = &it.minor; } }
});

members!(arsenal_core::spec::Versions => {
    { fn f() { _ = <It>::has; } }
    { fn f() { _ = <It>::has_begun; } }
    { fn f() { _ = <It>::overlap; } }
    { fn f(it: &It) { _ = &it.replaced_by; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.until; } }
});

members!(arsenal_core::streaming::Item => {
    { fn f<A, Own: It<A>>() { _ = <Own as It<A>>::into_parts; } }
});

members!(arsenal_core::target::Addressed => {
    { fn f(it: &It) { if let It::Here { .. } = it {} } }
    { fn f(it: &It) { if let It::Nodes { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Peer { 0: _, .. } = it {} } }
});

members!(arsenal_core::telemetry::MetricsFormat => {
    { fn f() { _ = <It>::accepted; } }
    { fn f() { _ = <It>::media_type; } }
    { fn f(it: &It) { if let It::OpenMetrics { .. } = it {} } }
    { fn f(it: &It) { if let It::Prometheus { .. } = it {} } }
});

members!(arsenal_core::telemetry::SpanId => {
    { fn f() { _ = <It>::number; } }
});

members!(arsenal_core::telemetry::TraceContext => {
    { fn f() { _ = <It>::child; } }
    { fn f() { _ = <It>::is_sampled; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::of_request; } }
    { fn f() { _ = <It>::parse; } }
    { fn f() { _ = <It>::span_id; } }
    { fn f() { _ = <It>::trace_id; } }
});

members!(arsenal_core::testing::TestNode => {
    { fn f() { _ = <It>::caller; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::role; } }
    { fn f<T: serde::de::DeserializeOwned + 'static>(a2: impl serde::Serialize) { _ = <It>::call::<T>(any(), any(), a2); } }
    { fn f<T: serde::de::DeserializeOwned + 'static>(a2: impl serde::Serialize) { _ = <It>::request::<T>(any(), any(), a2); } }
    { fn f<T: std::marker::Send + std::marker::Sync + 'static>() { _ = <It>::with::<T>; } }
});

members!(arsenal_operations::blueprints::BlueprintDetail => {
    { fn f(it: &It) { _ = &it.arguments_schema; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.description; } }
});

members!(arsenal_operations::blueprints::BlueprintInfo => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.package; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_operations::cluster::mode::ClusterMode => {
    { fn f(it: &It) { _ = &it.entry; } }
    { fn f(it: &It) { _ = &it.has_simulation; } }
    { fn f(it: &It) { _ = &it.mode; } }
});

members!(arsenal_operations::cluster::nodes::describe::KnownMember => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_operations::cluster::nodes::describe::SelfDescription => {
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.quorum; } }
});

members!(arsenal_operations::cluster::nodes::inspect::LastSaid => {
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.unreachable; } }
    { fn f(it: &It) { _ = &it.verdict; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_operations::cluster::nodes::inspect::NodeDetail => {
    { fn f(it: &It) { _ = &it.known_by; } }
    { fn f(it: &It) { _ = &it.last_said; } }
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.quorum; } }
    { fn f(it: &It) { _ = &it.seen; } }
    { fn f(it: &It) { _ = &it.unanswered; } }
});

members!(arsenal_operations::cluster::nodes::inspect::SeenNode => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_operations::cluster::status::ClusterStatus => {
    { fn f(it: &It) { _ = &it.advice; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.quorum; } }
    { fn f(it: &It) { _ = &it.versions; } }
    { fn f(it: &It) { _ = &it.voters_version; } }
});

members!(arsenal_operations::horde::registry::RegisteredName => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
});

members!(arsenal_operations::operations::OperationDetail => {
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.errors; } }
    { fn f(it: &It) { _ = &it.input_schema; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.output_schema; } }
});

members!(arsenal_operations::operations::OperationErrorCase => {
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_operations::operations::OperationInfo => {
    { fn f(it: &It) { _ = &it.access; } }
    { fn f(it: &It) { _ = &it.aliases; } }
    { fn f(it: &It) { _ = &it.deprecated; } }
    { fn f(it: &It) { _ = &it.method; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.package; } }
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.replaced_by; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.summary; } }
    { fn f(it: &It) { _ = &it.tag; } }
    { fn f(it: &It) { _ = &it.target; } }
    { fn f(it: &It) { _ = &it.timeout_ms; } }
    { fn f(it: &It) { _ = &it.until; } }
});

members!(arsenal_operations::operations::OperationLimits => {
    { fn f(it: &It) { _ = &it.body_bytes_max; } }
    { fn f(it: &It) { _ = &it.concurrency; } }
    { fn f(it: &It) { _ = &it.rate; } }
});

members!(arsenal_operations::operations::OperationRate => {
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.per_ms; } }
});

members!(arsenal_operations::simulation::SimulatedLinks => {
    { fn f(it: &It) { _ = &it.links; } }
});

members!(arsenal_operations::simulation::inspect::SimulationReport => {
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.simulation; } }
});

members!(arsenal_operations::simulation::links::LinkParameters => {
    { fn f(it: &It) { _ = &it.delay_ms; } }
    { fn f(it: &It) { _ = &it.duplication; } }
    { fn f(it: &It) { _ = &it.jitter_ms; } }
    { fn f(it: &It) { _ = &it.loss; } }
    { fn f(it: &It) { _ = &it.reordering; } }
});

members!(arsenal_operations::traces::TraceOnNodes => {
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_operations::traces::TraceOptions => {
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.max_events; } }
    { fn f(it: &It) { _ = &it.messages; } }
    { fn f(it: &It) { _ = &it.payloads; } }
    { fn f(it: &It) { _ = &it.sampling; } }
});

members!(arsenal_operations::traces::export::TraceExport => {
    { fn f(it: &It) { if let It::Chrome { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Json { 0: _, .. } = it {} } }
});

members!(arsenal_operations::traces::export::TraceFormat => {
    { fn f(it: &It) { if let It::Chrome { .. } = it {} } }
    { fn f(it: &It) { if let It::Json { .. } = it {} } }
});

members!(arsenal_server::Embedded => {
    { fn f() { _ = <It>::close; } }
    { fn f() { _ = <It>::leave; } }
    { fn f() { _ = <It>::node; } }
    { fn f() { _ = <It>::router; } }
});

members!(arsenal_server::Embedding => {
    { fn f() { _ = <It>::data_dir; } }
    { fn f() { _ = <It>::listen; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::node_server; } }
    { fn f() { _ = <It>::start; } }
    { fn f(a1: impl std::iter::IntoIterator<Item = std::net::SocketAddr>) { _ = <It>::join(any(), a1); } }
    { fn f(a1: impl std::ops::Fn(arsenal_server::NodeBuilder) -> arsenal_server::NodeBuilder + std::marker::Send + std::marker::Sync + 'static) { _ = <It>::node(any(), a1); } }
});

members!(arsenal_server::Program => {
    { fn f() { _ = <It>::called; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::run; } }
    { fn f(a1: impl std::ops::Fn(arsenal_server::NodeBuilder) -> arsenal_server::NodeBuilder + std::marker::Send + std::marker::Sync + 'static) { _ = <It>::node(any(), a1); } }
});

members!(arsenal_server::demo::CounterMessage => {
    { fn f(it: &It) { if let It::Add { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Get { 0: _, .. } = it {} } }
});

members!(arsenal_server::demo::FragileMessage => {
    { fn f(it: &It) { if let It::Error { .. } = it {} } }
    { fn f(it: &It) { if let It::Panic { .. } = it {} } }
});

members!(arsenal_server::demo::StuckMessage => {
    { fn f(it: &It) { if let It::Count { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Hang { duration_ms: _, .. } = it {} } }
});

members!(arsenal_server::demo::TickerMessage => {
    { fn f(it: &It) { if let It::Tick { .. } = it {} } }
    { fn f(it: &It) { if let It::Turns { 0: _, .. } = it {} } }
});

members!(arsenal_server::demo::TreeMessage => {
    { fn f(it: &It) { if let It::Fail { .. } = it {} } }
});
