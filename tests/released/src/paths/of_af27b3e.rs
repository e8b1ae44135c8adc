//! The public paths that came with af27b3e. Written by `generator/generate.py`.

use crate::any;

use arsenal_actors::blueprint as _;
use arsenal_actors::blueprint::BlueprintSpec as _;
use arsenal_actors::blueprint::Child as _;
use arsenal_actors::blueprint_catalogue as _;
use arsenal_actors::blueprint_catalogue::BlueprintCatalogue as _;
use arsenal_actors::blueprint_catalogue::DuplicateBlueprint as _;
use arsenal_actors::child_start as _;
use arsenal_actors::child_start::ChildStart as _;
use arsenal_actors::child_start::InvalidState as _;
use arsenal_actors::child_start::StartReason as _;
use arsenal_actors::instrument as _;
use arsenal_actors::instrument::CountedFactory as _;
use arsenal_actors::instrument::FactoryCounters as _;
use arsenal_actors::instrument::Handling as _;
use arsenal_actors::instrument::Instrumented as _;
use arsenal_actors::instrument::InstrumentedLocal as _;
use arsenal_actors::instrument::SpawnInstrumented as _;
use arsenal_actors::instrument::SpawnInstrumentedLocal as _;
use arsenal_actors::instrument::Spawned as _;
use arsenal_actors::instrument::SpawnedInstantly as _;
use arsenal_actors::instrument::clock as _;
use arsenal_actors::instrument::forget as _;
use arsenal_actors::instrument::records as _;
use arsenal_actors::instrument::records::get as _;
use arsenal_actors::message as _;
only!(macro arsenal_actors::message::ArsenalMessage);
only!(type arsenal_actors::message::ArsenalMessage);
use arsenal_actors::message::ArsenalState as _;
use arsenal_actors::message::CallFn as _;
use arsenal_actors::message::CheckFn as _;
use arsenal_actors::message::ENCODED_BYTES_MAX as _;
use arsenal_actors::message::EncodeError as _;
use arsenal_actors::message::MessageError as _;
use arsenal_actors::message::MessageJson as _;
use arsenal_actors::message::MessageSpec as _;
use arsenal_actors::message::Reply as _;
use arsenal_actors::message::SchemaOf as _;
use arsenal_actors::message::SendFn as _;
use arsenal_actors::message::StateError as _;
use arsenal_actors::message::StateSpec as _;
use arsenal_actors::message::VariantJson as _;
use arsenal_actors::message::VariantSpec as _;
use arsenal_actors::message::message_spec as _;
use arsenal_actors::message::state_spec as _;
use arsenal_actors::prelude as _;
only!(macro arsenal_actors::prelude::ArsenalMessage);
only!(type arsenal_actors::prelude::ArsenalMessage);
use arsenal_actors::prelude::ArsenalState as _;
use arsenal_actors::prelude::Child as _;
use arsenal_actors::prelude::Cursor as _;
use arsenal_actors::prelude::Event as _;
use arsenal_actors::prelude::FanOut as _;
use arsenal_actors::prelude::Instrumented as _;
use arsenal_actors::prelude::NodeAnswer as _;
use arsenal_actors::prelude::NodeContext as _;
use arsenal_actors::prelude::NodeName as _;
only!(macro arsenal_actors::prelude::OperationError);
only!(type arsenal_actors::prelude::OperationError);
use arsenal_actors::prelude::Page as _;
use arsenal_actors::prelude::Parameters as _;
use arsenal_actors::prelude::SpawnInstrumented as _;
use arsenal_actors::prelude::SpawnInstrumentedLocal as _;
use arsenal_actors::prelude::blueprint as _;
use arsenal_actors::prelude::operation as _;
use arsenal_actors::process as _;
use arsenal_actors::process::AnyJson as _;
use arsenal_actors::process::Elsewhere as _;
use arsenal_actors::process::FailedProcesses as _;
use arsenal_actors::process::FailureQuery as _;
use arsenal_actors::process::GroupPlace as _;
use arsenal_actors::process::GroupQuery as _;
use arsenal_actors::process::HandlerTimes as _;
use arsenal_actors::process::Handling as _;
use arsenal_actors::process::Health as _;
use arsenal_actors::process::HealthStatus as _;
use arsenal_actors::process::HealthTotals as _;
use arsenal_actors::process::InvalidProcessAddress as _;
use arsenal_actors::process::InvalidProcessId as _;
use arsenal_actors::process::InvalidProcessName as _;
use arsenal_actors::process::NameTaken as _;
use arsenal_actors::process::NamedProcess as _;
use arsenal_actors::process::Names as _;
use arsenal_actors::process::NodeRanking as _;
use arsenal_actors::process::Omission as _;
use arsenal_actors::process::OmittedBy as _;
use arsenal_actors::process::Order as _;
use arsenal_actors::process::Pattern as _;
use arsenal_actors::process::Position as _;
use arsenal_actors::process::Process as _;
use arsenal_actors::process::ProcessAddress as _;
use arsenal_actors::process::ProcessCounters as _;
use arsenal_actors::process::ProcessFailure as _;
use arsenal_actors::process::ProcessGroup as _;
use arsenal_actors::process::ProcessId as _;
use arsenal_actors::process::ProcessKind as _;
use arsenal_actors::process::ProcessName as _;
use arsenal_actors::process::ProcessPage as _;
use arsenal_actors::process::ProcessQuery as _;
use arsenal_actors::process::ProcessSandbox as _;
use arsenal_actors::process::ProcessStatus as _;
use arsenal_actors::process::ProcessTable as _;
use arsenal_actors::process::ProcessThresholds as _;
use arsenal_actors::process::ProcessTrouble as _;
use arsenal_actors::process::ProcessTroubles as _;
use arsenal_actors::process::Rank as _;
use arsenal_actors::process::RankUnit as _;
use arsenal_actors::process::Ranked as _;
use arsenal_actors::process::Rates as _;
use arsenal_actors::process::SimulatedActors as _;
use arsenal_actors::process::SortKey as _;
use arsenal_actors::process::SortedBy as _;
use arsenal_actors::process::Sorting as _;
use arsenal_actors::process::Standing as _;
use arsenal_actors::process::SupervisedProcess as _;
use arsenal_actors::process::SupervisionTrees as _;
use arsenal_actors::process::Threshold as _;
use arsenal_actors::process::TreesQuery as _;
use arsenal_actors::process::UnhealthyProcess as _;
use arsenal_actors::process::UnhealthyProcesses as _;
use arsenal_actors::process::WaitingProcess as _;
use arsenal_actors::process::ended as _;
use arsenal_actors::process::merge_processes as _;
use arsenal_actors::process::merge_rankings as _;
use arsenal_actors::trace as _;
use arsenal_actors::trace::ChromeEvent as _;
use arsenal_actors::trace::ChromeMetadata as _;
use arsenal_actors::trace::ChromeTrace as _;
use arsenal_actors::trace::DURATION_MS_DEFAULT as _;
use arsenal_actors::trace::DURATION_MS_MAX as _;
use arsenal_actors::trace::EVENTS_DEFAULT as _;
use arsenal_actors::trace::EVENTS_MAX as _;
use arsenal_actors::trace::InvalidSessionId as _;
use arsenal_actors::trace::InvalidTypePattern as _;
use arsenal_actors::trace::MESSAGES_MAX as _;
use arsenal_actors::trace::MESSAGE_CHARS_MAX as _;
use arsenal_actors::trace::NodeSession as _;
use arsenal_actors::trace::SAMPLING_MIN as _;
use arsenal_actors::trace::SessionEnd as _;
use arsenal_actors::trace::SessionId as _;
use arsenal_actors::trace::SessionNode as _;
use arsenal_actors::trace::SessionShare as _;
use arsenal_actors::trace::Sessions as _;
use arsenal_actors::trace::ShareEvents as _;
use arsenal_actors::trace::TraceEvent as _;
use arsenal_actors::trace::TraceEvents as _;
use arsenal_actors::trace::TraceKind as _;
use arsenal_actors::trace::TracePlan as _;
use arsenal_actors::trace::TraceSession as _;
use arsenal_actors::trace::Traced as _;
use arsenal_actors::trace::TypePattern as _;
use arsenal_actors::trace::chrome as _;
use arsenal_actors::trace::in_context as _;
use arsenal_actors::trace::merge_sessions as _;
use arsenal_actors::trace::order as _;
use arsenal_cli::Exit as _;
use arsenal_cli::Failure as _;
use arsenal_cli::is_ours as _;
use arsenal_cli::new as _;
use arsenal_cli::new::AppFlags as _;
use arsenal_cli::new::HttpMethod as _;
use arsenal_cli::new::NewCommand as _;
use arsenal_cli::new::NewError as _;
use arsenal_cli::new::OperationFlags as _;
use arsenal_cli::new::run as _;
use arsenal_cli::run as _;
use arsenal_cli::settings as _;
use arsenal_cli::settings::Place as _;
use arsenal_cli::settings::ServerFlags as _;
use arsenal_cli::settings::local as _;
use arsenal_cli::settings::local::Announcement as _;
use arsenal_cli::settings::local::LocalNode as _;
use arsenal_cli::settings::local::nodes as _;
use arsenal_cli::top as _;
use arsenal_cli::top::Page as _;
use arsenal_cli::top::TopOptions as _;
use arsenal_cli::top::run as _;
use arsenal_client::About as _;
use arsenal_client::Answer as _;
use arsenal_client::Call as _;
use arsenal_client::Client as _;
use arsenal_client::Error as _;
use arsenal_client::Event as _;
use arsenal_client::Events as _;
use arsenal_client::FromNode as _;
use arsenal_client::Gathered as _;
use arsenal_client::Method as _;
use arsenal_client::NodeCount as _;
use arsenal_client::NodeFailure as _;
use arsenal_client::Page as _;
use arsenal_client::Problem as _;
use arsenal_client::Request as _;
use arsenal_client::Violation as _;
use arsenal_client::address as _;
use arsenal_client::is_loopback as _;
use arsenal_client::types as _;
use arsenal_client::types::Acknowledgement as _;
use arsenal_client::types::Aggregate as _;
use arsenal_client::types::Alert as _;
use arsenal_client::types::AlertAcknowledgeBody as _;
use arsenal_client::types::AlertListQuery as _;
use arsenal_client::types::AlertWatchQuery as _;
use arsenal_client::types::Alerts as _;
use arsenal_client::types::Ancestor as _;
use arsenal_client::types::AppliedFault as _;
use arsenal_client::types::Assigned as _;
use arsenal_client::types::Backup as _;
use arsenal_client::types::BackupRecord as _;
use arsenal_client::types::Baseline as _;
use arsenal_client::types::BlueprintDetail as _;
use arsenal_client::types::BlueprintInfo as _;
use arsenal_client::types::BlueprintListQuery as _;
use arsenal_client::types::Caller as _;
use arsenal_client::types::CallerRole as _;
use arsenal_client::types::Change as _;
use arsenal_client::types::ChildClass as _;
use arsenal_client::types::ChildReport as _;
use arsenal_client::types::ChildRequest as _;
use arsenal_client::types::ChildRequestInput as _;
use arsenal_client::types::ChildRow as _;
use arsenal_client::types::ChildState as _;
use arsenal_client::types::ChromeEvent as _;
use arsenal_client::types::ChromeMetadata as _;
use arsenal_client::types::ClockStatus as _;
use arsenal_client::types::ClusterActivityQuery as _;
use arsenal_client::types::ClusterDistributionQuery as _;
use arsenal_client::types::ClusterEvent as _;
use arsenal_client::types::ClusterEventsQuery as _;
use arsenal_client::types::ClusterFindingsQuery as _;
use arsenal_client::types::ClusterHealth as _;
use arsenal_client::types::ClusterMode as _;
use arsenal_client::types::ClusterPartitionsQuery as _;
use arsenal_client::types::ClusterResolvePartitionBody as _;
use arsenal_client::types::ClusterRoundTripsQuery as _;
use arsenal_client::types::ClusterSetModeBody as _;
use arsenal_client::types::ClusterStatus as _;
use arsenal_client::types::ClusterTopologyQuery as _;
use arsenal_client::types::Connection as _;
use arsenal_client::types::Connections as _;
use arsenal_client::types::Contradiction as _;
use arsenal_client::types::Delivery as _;
use arsenal_client::types::DesiredChild as _;
use arsenal_client::types::DialFailure as _;
use arsenal_client::types::Discovery as _;
use arsenal_client::types::DiscoveryError as _;
use arsenal_client::types::DiscoveryKind as _;
use arsenal_client::types::Distribution as _;
use arsenal_client::types::Drained as _;
use arsenal_client::types::DroppedDatagrams as _;
use arsenal_client::types::DryRun as _;
use arsenal_client::types::DryRunNode as _;
use arsenal_client::types::DryRunPartition as _;
use arsenal_client::types::EndMode as _;
use arsenal_client::types::EndedSimulation as _;
use arsenal_client::types::EndedTrouble as _;
use arsenal_client::types::EventKind as _;
use arsenal_client::types::Evidence as _;
use arsenal_client::types::FactoryCounters as _;
use arsenal_client::types::Fault as _;
use arsenal_client::types::FaultCreateBody as _;
use arsenal_client::types::FaultDeleteQuery as _;
use arsenal_client::types::FaultKind as _;
use arsenal_client::types::Faults as _;
use arsenal_client::types::Finding as _;
use arsenal_client::types::FindingCode as _;
use arsenal_client::types::FindingLevel as _;
use arsenal_client::types::Findings as _;
use arsenal_client::types::GoneMember as _;
use arsenal_client::types::GroupListQuery as _;
use arsenal_client::types::GroupName as _;
use arsenal_client::types::HandlerTimes as _;
use arsenal_client::types::Handling as _;
use arsenal_client::types::HealedLinks as _;
use arsenal_client::types::Health as _;
use arsenal_client::types::HealthHistoryQuery as _;
use arsenal_client::types::HealthMetricsQuery as _;
use arsenal_client::types::HealthReason as _;
use arsenal_client::types::HealthStatus as _;
use arsenal_client::types::HealthTopQuery as _;
use arsenal_client::types::HealthTotals as _;
use arsenal_client::types::HealthVerdict as _;
use arsenal_client::types::Isolation as _;
use arsenal_client::types::KnownMember as _;
use arsenal_client::types::LastSaid as _;
use arsenal_client::types::LinkSelection as _;
use arsenal_client::types::LinkStatus as _;
use arsenal_client::types::Look as _;
use arsenal_client::types::LookedAt as _;
use arsenal_client::types::MeasureMode as _;
use arsenal_client::types::MeasurementHistory as _;
use arsenal_client::types::MessageInfo as _;
use arsenal_client::types::MessageMode as _;
use arsenal_client::types::MessageOutcome as _;
use arsenal_client::types::Missed as _;
use arsenal_client::types::Mode as _;
use arsenal_client::types::NameClass as _;
use arsenal_client::types::NamedProcess as _;
use arsenal_client::types::NextOperation as _;
use arsenal_client::types::NodeDetail as _;
use arsenal_client::types::NodeDrainBody as _;
use arsenal_client::types::NodeHealth as _;
use arsenal_client::types::NodeInfo as _;
use arsenal_client::types::NodeLoad as _;
use arsenal_client::types::NodeLoss as _;
use arsenal_client::types::NodeMeasurements as _;
use arsenal_client::types::NodeSession as _;
use arsenal_client::types::NodeStatus as _;
use arsenal_client::types::NodeVerdict as _;
use arsenal_client::types::Omission as _;
use arsenal_client::types::OmittedBy as _;
use arsenal_client::types::OperationDetail as _;
use arsenal_client::types::OperationErrorCase as _;
use arsenal_client::types::OperationInfo as _;
use arsenal_client::types::OperationLimits as _;
use arsenal_client::types::OperationListQuery as _;
use arsenal_client::types::OperationRate as _;
use arsenal_client::types::Order as _;
use arsenal_client::types::Pair as _;
use arsenal_client::types::Partition as _;
use arsenal_client::types::PartitionSide as _;
use arsenal_client::types::Partitions as _;
use arsenal_client::types::PathInfo as _;
use arsenal_client::types::Placement as _;
use arsenal_client::types::PlacementStrategy as _;
use arsenal_client::types::PlannedMove as _;
use arsenal_client::types::Process as _;
use arsenal_client::types::ProcessCounters as _;
use arsenal_client::types::ProcessCounts as _;
use arsenal_client::types::ProcessDetail as _;
use arsenal_client::types::ProcessEnd as _;
use arsenal_client::types::ProcessFailure as _;
use arsenal_client::types::ProcessFailuresQuery as _;
use arsenal_client::types::ProcessGroup as _;
use arsenal_client::types::ProcessKind as _;
use arsenal_client::types::ProcessListQuery as _;
use arsenal_client::types::ProcessMeasure as _;
use arsenal_client::types::ProcessMeasureBody as _;
use arsenal_client::types::ProcessMessageBody as _;
use arsenal_client::types::ProcessPage as _;
use arsenal_client::types::ProcessPause as _;
use arsenal_client::types::ProcessPauseBody as _;
use arsenal_client::types::ProcessRestart as _;
use arsenal_client::types::ProcessRestartBody as _;
use arsenal_client::types::ProcessSandbox as _;
use arsenal_client::types::ProcessStart as _;
use arsenal_client::types::ProcessStartBody as _;
use arsenal_client::types::ProcessState as _;
use arsenal_client::types::ProcessStateQuery as _;
use arsenal_client::types::ProcessStatus as _;
use arsenal_client::types::ProcessStopQuery as _;
use arsenal_client::types::ProcessTraceBody as _;
use arsenal_client::types::Quorum as _;
use arsenal_client::types::Ran as _;
use arsenal_client::types::Rank as _;
use arsenal_client::types::RankUnit as _;
use arsenal_client::types::Rates as _;
use arsenal_client::types::Redistribution as _;
use arsenal_client::types::Refusals as _;
use arsenal_client::types::RefusedConnections as _;
use arsenal_client::types::RegisteredName as _;
use arsenal_client::types::RegistryInfo as _;
use arsenal_client::types::RegistryListQuery as _;
use arsenal_client::types::RegistryMember as _;
use arsenal_client::types::RegistryRegisterBody as _;
use arsenal_client::types::RegistrySetValueBody as _;
use arsenal_client::types::RegistryUnregisterQuery as _;
use arsenal_client::types::Resolution as _;
use arsenal_client::types::Resources as _;
use arsenal_client::types::RestartPolicy as _;
use arsenal_client::types::RestartRules as _;
use arsenal_client::types::RestartRulesInput as _;
use arsenal_client::types::RestartStrategy as _;
use arsenal_client::types::Restored as _;
use arsenal_client::types::Role as _;
use arsenal_client::types::RunReport as _;
use arsenal_client::types::RunState as _;
use arsenal_client::types::SamplingRate as _;
use arsenal_client::types::SamplingReason as _;
use arsenal_client::types::Sandbox as _;
use arsenal_client::types::SandboxCloneBody as _;
use arsenal_client::types::SandboxCreateBody as _;
use arsenal_client::types::SandboxDefinition as _;
use arsenal_client::types::SandboxDeleted as _;
use arsenal_client::types::SandboxEventsQuery as _;
use arsenal_client::types::SandboxExtendBody as _;
use arsenal_client::types::SandboxFaultBody as _;
use arsenal_client::types::SandboxFaultKind as _;
use arsenal_client::types::SandboxFaultResult as _;
use arsenal_client::types::SandboxLimits as _;
use arsenal_client::types::SandboxLimitsInput as _;
use arsenal_client::types::SandboxListQuery as _;
use arsenal_client::types::SandboxLoadBody as _;
use arsenal_client::types::SandboxMigrateBody as _;
use arsenal_client::types::SandboxProgram as _;
use arsenal_client::types::SandboxProgramInput as _;
use arsenal_client::types::SandboxReloadBody as _;
use arsenal_client::types::SandboxReportQuery as _;
use arsenal_client::types::SandboxRestartBody as _;
use arsenal_client::types::SandboxScaleBody as _;
use arsenal_client::types::SandboxState as _;
use arsenal_client::types::SeenNode as _;
use arsenal_client::types::Series as _;
use arsenal_client::types::SeriesHistory as _;
use arsenal_client::types::SessionEnd as _;
use arsenal_client::types::Share as _;
use arsenal_client::types::ShareReport as _;
use arsenal_client::types::ShareState as _;
use arsenal_client::types::Sight as _;
use arsenal_client::types::Silence as _;
use arsenal_client::types::SilenceCreateBody as _;
use arsenal_client::types::SimulatedLinks as _;
use arsenal_client::types::SimulatedNode as _;
use arsenal_client::types::SimulatedState as _;
use arsenal_client::types::SimulationCreateBody as _;
use arsenal_client::types::SimulationCreatePartitionBody as _;
use arsenal_client::types::SimulationReport as _;
use arsenal_client::types::SimulationSetLinksBody as _;
use arsenal_client::types::SimulationSetSpeedBody as _;
use arsenal_client::types::SimulationStatus as _;
use arsenal_client::types::SimulationStepClockBody as _;
use arsenal_client::types::SortKey as _;
use arsenal_client::types::StartedFrom as _;
use arsenal_client::types::Stepped as _;
use arsenal_client::types::Strategy as _;
use arsenal_client::types::SupervisedProcess as _;
use arsenal_client::types::SupervisionTrees as _;
use arsenal_client::types::SupervisorListChildrenQuery as _;
use arsenal_client::types::SupervisorListQuery as _;
use arsenal_client::types::SupervisorMoveChildBody as _;
use arsenal_client::types::SupervisorRestoreBody as _;
use arsenal_client::types::SupervisorResumeBody as _;
use arsenal_client::types::SupervisorStartChildBody as _;
use arsenal_client::types::SupervisorState as _;
use arsenal_client::types::SupervisorTreesQuery as _;
use arsenal_client::types::SupervisorWhatIfQuery as _;
use arsenal_client::types::ThresholdName as _;
use arsenal_client::types::ThresholdRow as _;
use arsenal_client::types::ThresholdSetBody as _;
use arsenal_client::types::Tool as _;
use arsenal_client::types::ToolListQuery as _;
use arsenal_client::types::ToolRestartQuery as _;
use arsenal_client::types::ToolShowQuery as _;
use arsenal_client::types::ToolState as _;
use arsenal_client::types::TopBy as _;
use arsenal_client::types::Topology as _;
use arsenal_client::types::TraceCreateBody as _;
use arsenal_client::types::TraceEvent as _;
use arsenal_client::types::TraceEvents as _;
use arsenal_client::types::TraceExport as _;
use arsenal_client::types::TraceExportQuery as _;
use arsenal_client::types::TraceFormat as _;
use arsenal_client::types::TraceInspectQuery as _;
use arsenal_client::types::TraceKind as _;
use arsenal_client::types::TraceOnNodes as _;
use arsenal_client::types::TraceSession as _;
use arsenal_client::types::Traced as _;
use arsenal_client::types::TracedProcess as _;
use arsenal_client::types::Trouble as _;
use arsenal_client::types::TypeSpread as _;
use arsenal_client::types::Unit as _;
use arsenal_client::types::Unreached as _;
use arsenal_client::types::Verdict as _;
use arsenal_client::types::VoterList as _;
use arsenal_cluster::activity as _;
use arsenal_cluster::activity::Activity as _;
use arsenal_cluster::activity::EventQuery as _;
use arsenal_cluster::activity::follow_all as _;
use arsenal_cluster::alerts as _;
use arsenal_cluster::alerts::Acknowledgement as _;
use arsenal_cluster::alerts::Alert as _;
use arsenal_cluster::alerts::Silence as _;
use arsenal_cluster::child_start as _;
use arsenal_cluster::child_start::ChildStart as _;
use arsenal_cluster::child_start::InvalidState as _;
use arsenal_cluster::child_start::StartReason as _;
use arsenal_cluster::component as _;
use arsenal_cluster::component::Component as _;
use arsenal_cluster::component::ComponentError as _;
use arsenal_cluster::component::ComponentExt as _;
use arsenal_cluster::component::ComponentNode as _;
use arsenal_cluster::component::ComponentRef as _;
use arsenal_cluster::component::ComponentState as _;
use arsenal_cluster::component::ComponentStatus as _;
use arsenal_cluster::component::Components as _;
use arsenal_cluster::component::NeedError as _;
use arsenal_cluster::component::RegisterError as _;
use arsenal_cluster::component::Restarts as _;
use arsenal_cluster::connections::Wires as _;
use arsenal_cluster::connections::connections as _;
use arsenal_cluster::directory as _;
use arsenal_cluster::directory::Directory as _;
use arsenal_cluster::directory::Host as _;
use arsenal_cluster::directory::InvalidScope as _;
use arsenal_cluster::directory::Scope as _;
use arsenal_cluster::directory::Told as _;
use arsenal_cluster::directory::VoterList as _;
use arsenal_cluster::directory::agreement as _;
use arsenal_cluster::directory::agreement::Agreed as _;
use arsenal_cluster::directory::agreement::Agreement as _;
use arsenal_cluster::directory::agreement::Answer as _;
use arsenal_cluster::directory::agreement::Command as _;
use arsenal_cluster::directory::agreement::Expected as _;
use arsenal_cluster::directory::agreement::LEASE as _;
use arsenal_cluster::directory::agreement::Owner as _;
use arsenal_cluster::directory::agreement::Record as _;
use arsenal_cluster::directory::agreement::RecordKey as _;
use arsenal_cluster::directory::agreement::Revision as _;
use arsenal_cluster::directory::agreement::Session as _;
use arsenal_cluster::directory::agreement::SessionNode as _;
use arsenal_cluster::directory::agreement::SimulatedDisk as _;
use arsenal_cluster::directory::agreement::Storage as _;
use arsenal_cluster::directory::agreement::Undecided as _;
use arsenal_cluster::directory::agreement::VoterCard as _;
use arsenal_cluster::directory::agreement::VoterId as _;
use arsenal_cluster::directory::names as _;
use arsenal_cluster::directory::names::Change as _;
use arsenal_cluster::directory::names::Digest as _;
use arsenal_cluster::directory::names::LostName as _;
use arsenal_cluster::directory::names::NAMES_MAX as _;
use arsenal_cluster::directory::names::NO_PROCESS as _;
use arsenal_cluster::directory::names::NameClass as _;
use arsenal_cluster::directory::names::NameEntry as _;
use arsenal_cluster::directory::names::NameEvent as _;
use arsenal_cluster::directory::names::NameEvents as _;
use arsenal_cluster::directory::names::NameRefused as _;
use arsenal_cluster::directory::names::Names as _;
use arsenal_cluster::directory::names::NamesReply as _;
use arsenal_cluster::directory::names::NamesUpdate as _;
use arsenal_cluster::directory::names::NewName as _;
use arsenal_cluster::directory::names::Part as _;
use arsenal_cluster::directory::names::Row as _;
use arsenal_cluster::directory::names::VALUE_BYTES_MAX as _;
use arsenal_cluster::directory::wire as _;
use arsenal_cluster::directory::wire::TAG as _;
use arsenal_cluster::distribution::distribution as _;
use arsenal_cluster::endpoint::Priority as _;
use arsenal_cluster::endpoint::URGENT_MAX as _;
use arsenal_cluster::faults as _;
use arsenal_cluster::faults::CUT_MS_DEFAULT as _;
use arsenal_cluster::faults::CUT_MS_MAX as _;
use arsenal_cluster::faults::CUT_MS_MIN as _;
use arsenal_cluster::faults::Fault as _;
use arsenal_cluster::faults::FaultKind as _;
use arsenal_cluster::faults::Faults as _;
use arsenal_cluster::faults::HealedLinks as _;
use arsenal_cluster::faults::NodeFaults as _;
use arsenal_cluster::faults::begin_cut as _;
use arsenal_cluster::faults::end_faults as _;
use arsenal_cluster::faults::merge_faults as _;
use arsenal_cluster::findings as _;
use arsenal_cluster::findings::ClusterFacts as _;
use arsenal_cluster::findings::ClusterHealth as _;
use arsenal_cluster::findings::FINDINGS_MAX as _;
use arsenal_cluster::findings::Finding as _;
use arsenal_cluster::findings::FindingCode as _;
use arsenal_cluster::findings::FindingLevel as _;
use arsenal_cluster::findings::Findings as _;
use arsenal_cluster::findings::HealthReason as _;
use arsenal_cluster::findings::HealthVerdict as _;
use arsenal_cluster::findings::LookedAt as _;
use arsenal_cluster::findings::LostShare as _;
use arsenal_cluster::findings::NextOperation as _;
use arsenal_cluster::findings::NodeShare as _;
use arsenal_cluster::findings::Problem as _;
use arsenal_cluster::findings::detector as _;
use arsenal_cluster::findings::findings as _;
use arsenal_cluster::findings::share as _;
use arsenal_cluster::handle as _;
use arsenal_cluster::handle::Handle as _;
use arsenal_cluster::handle::Recipient as _;
use arsenal_cluster::handle::Unreached as _;
use arsenal_cluster::handle::Watch as _;
use arsenal_cluster::handle::Watched as _;
use arsenal_cluster::health as _;
use arsenal_cluster::health::Aggregate as _;
use arsenal_cluster::health::Line as _;
use arsenal_cluster::health::MeasuredTroubles as _;
use arsenal_cluster::health::Moment as _;
use arsenal_cluster::health::NodeHistory as _;
use arsenal_cluster::health::NodeMeasurements as _;
use arsenal_cluster::health::OperationTrouble as _;
use arsenal_cluster::health::Range as _;
use arsenal_cluster::health::Resource as _;
use arsenal_cluster::health::SamplingRate as _;
use arsenal_cluster::health::SamplingReason as _;
use arsenal_cluster::health::Series as _;
use arsenal_cluster::health::SeriesDeviation as _;
use arsenal_cluster::health::ShortResource as _;
use arsenal_cluster::health::ThresholdName as _;
use arsenal_cluster::health::ThresholdRow as _;
use arsenal_cluster::health::Thresholds as _;
use arsenal_cluster::health::Timings as _;
use arsenal_cluster::health::Together as _;
use arsenal_cluster::health::TopBy as _;
use arsenal_cluster::health::Unit as _;
use arsenal_cluster::health::judging as _;
use arsenal_cluster::health::judging::anomaly as _;
use arsenal_cluster::health::judging::anomaly::Detector as _;
use arsenal_cluster::health::judging::anomaly::Deviation as _;
use arsenal_cluster::health::judging::anomaly::SmallestChange as _;
use arsenal_cluster::health::judging::forecast as _;
use arsenal_cluster::health::judging::forecast::Forecast as _;
use arsenal_cluster::health::judging::forecast::forecast as _;
use arsenal_cluster::health::judging::peers as _;
use arsenal_cluster::health::judging::peers::PeerDeviation as _;
use arsenal_cluster::health::judging::peers::unlike_peers as _;
use arsenal_cluster::health::read_time as _;
use arsenal_cluster::health::rounded as _;
use arsenal_cluster::health::time_of as _;
use arsenal_cluster::instrument::Handling as _;
use arsenal_cluster::instrument::clock as _;
use arsenal_cluster::instrument::forget as _;
use arsenal_cluster::instrument::records as _;
use arsenal_cluster::instrument::records::get as _;
use arsenal_cluster::membership::InvalidZone as _;
use arsenal_cluster::membership::MEMBERS_MAX as _;
use arsenal_cluster::membership::PeerRejected as _;
use arsenal_cluster::membership::QuorumReport as _;
use arsenal_cluster::membership::REASON_CLOSED as _;
use arsenal_cluster::membership::Zone as _;
use arsenal_cluster::membership::connections as _;
use arsenal_cluster::membership::connections::Connections as _;
use arsenal_cluster::membership::connections::DialFailure as _;
use arsenal_cluster::membership::connections::PathInfo as _;
use arsenal_cluster::membership::connections::Unreached as _;
use arsenal_cluster::membership::connections::Wires as _;
use arsenal_cluster::membership::connections::connections as _;
use arsenal_cluster::membership::discovery as _;
use arsenal_cluster::membership::discovery::ADDRESSES_MAX as _;
use arsenal_cluster::membership::discovery::Answer as _;
use arsenal_cluster::membership::discovery::CLUSTER_DOMAIN as _;
use arsenal_cluster::membership::discovery::Discovery as _;
use arsenal_cluster::membership::discovery::DiscoveryError as _;
use arsenal_cluster::membership::discovery::DiscoveryKind as _;
use arsenal_cluster::membership::discovery::DnsAddresses as _;
use arsenal_cluster::membership::discovery::DnsServices as _;
use arsenal_cluster::membership::discovery::KEPT_FOR as _;
use arsenal_cluster::membership::discovery::Kubernetes as _;
use arsenal_cluster::membership::discovery::LOOK_MAX as _;
use arsenal_cluster::membership::discovery::Local as _;
use arsenal_cluster::membership::discovery::LookError as _;
use arsenal_cluster::membership::discovery::MULTICAST_GROUP as _;
use arsenal_cluster::membership::discovery::Multicast as _;
use arsenal_cluster::membership::discovery::NameServers as _;
use arsenal_cluster::membership::discovery::SEED_FILE_BYTES_MAX as _;
use arsenal_cluster::membership::discovery::SeedFile as _;
use arsenal_cluster::membership::discovery::Service as _;
use arsenal_cluster::membership::discovery::ServicePort as _;
use arsenal_cluster::membership::discovery::Strategy as _;
use arsenal_cluster::membership::distribution as _;
use arsenal_cluster::membership::distribution::Distribution as _;
use arsenal_cluster::membership::distribution::NodeLoad as _;
use arsenal_cluster::membership::distribution::TypeSpread as _;
use arsenal_cluster::membership::distribution::distribution as _;
use arsenal_cluster::membership::partitions as _;
use arsenal_cluster::membership::partitions::Contradiction as _;
use arsenal_cluster::membership::partitions::GoneMember as _;
use arsenal_cluster::membership::partitions::LinkSelection as _;
use arsenal_cluster::membership::partitions::Look as _;
use arsenal_cluster::membership::partitions::NodeVerdict as _;
use arsenal_cluster::membership::partitions::Pair as _;
use arsenal_cluster::membership::partitions::PartitionSide as _;
use arsenal_cluster::membership::partitions::Partitions as _;
use arsenal_cluster::membership::partitions::Reachability as _;
use arsenal_cluster::membership::partitions::Sight as _;
only!(type arsenal_cluster::membership::partitions::advice);
only!(value arsenal_cluster::membership::partitions::advice);
use arsenal_cluster::membership::partitions::advice::advice as _;
use arsenal_cluster::membership::partitions::partitions as _;
use arsenal_cluster::membership::resolution as _;
use arsenal_cluster::membership::resolution::Resolution as _;
use arsenal_cluster::membership::resolution::VoterList as _;
use arsenal_cluster::membership::resolution::VotersRefused as _;
use arsenal_cluster::membership::resolution::plan as _;
use arsenal_cluster::membership::resolution::plan::VotersRefused as _;
use arsenal_cluster::membership::resolution::plan::refused as _;
use arsenal_cluster::membership::resolution::refused as _;
use arsenal_cluster::membership::topology as _;
use arsenal_cluster::membership::topology::Connection as _;
use arsenal_cluster::membership::topology::NodeInfo as _;
use arsenal_cluster::membership::topology::PartitionSide as _;
use arsenal_cluster::membership::topology::RegistryInfo as _;
use arsenal_cluster::membership::topology::Topology as _;
use arsenal_cluster::membership::topology::known_node as _;
use arsenal_cluster::membership::topology::node_info as _;
use arsenal_cluster::membership::topology::topology as _;
use arsenal_cluster::membership::topology::topology_with as _;
use arsenal_cluster::message::CheckFn as _;
use arsenal_cluster::network::CutChange as _;
use arsenal_cluster::network::CutLink as _;
use arsenal_cluster::network::FaultyNetwork as _;
use arsenal_cluster::network::endpoint as _;
use arsenal_cluster::network::endpoint::CALLS_IN_FLIGHT_MAX as _;
use arsenal_cluster::network::endpoint::Endpoint as _;
use arsenal_cluster::network::endpoint::Handler as _;
use arsenal_cluster::network::endpoint::Incoming as _;
use arsenal_cluster::network::endpoint::MISSED_MAX as _;
use arsenal_cluster::network::endpoint::PING_EVERY as _;
use arsenal_cluster::network::endpoint::PeerState as _;
use arsenal_cluster::network::endpoint::Priority as _;
use arsenal_cluster::network::endpoint::SERVED_MAX as _;
use arsenal_cluster::network::endpoint::STREAMS_OPENED_MAX as _;
use arsenal_cluster::network::endpoint::STREAMS_SERVED_MAX as _;
use arsenal_cluster::network::endpoint::STREAM_BYTES_MAX as _;
use arsenal_cluster::network::endpoint::STREAM_ITEMS_MAX as _;
use arsenal_cluster::network::endpoint::SUSPECT_AFTER as _;
use arsenal_cluster::network::endpoint::UNREAD_BYTES_MAX as _;
use arsenal_cluster::network::endpoint::URGENT_MAX as _;
use arsenal_cluster::network::seal as _;
use arsenal_cluster::network::seal::DatagramKey as _;
use arsenal_cluster::network::seal::DatagramKeys as _;
use arsenal_cluster::network::uptime as _;
use arsenal_cluster::network::uptime::Uptime as _;
use arsenal_cluster::node::Drained as _;
use arsenal_cluster::node::GRACE_DEFAULT as _;
use arsenal_cluster::node::NameRequest as _;
use arsenal_cluster::node::NamelessProcess as _;
use arsenal_cluster::node::RegistryMember as _;
use arsenal_cluster::partitions::LinkSelection as _;
use arsenal_cluster::partitions::PartitionSide as _;
use arsenal_cluster::partitions::Reachability as _;
only!(type arsenal_cluster::partitions::advice);
only!(value arsenal_cluster::partitions::advice);
use arsenal_cluster::partitions::advice::advice as _;
use arsenal_cluster::partitions::partitions as _;
use arsenal_cluster::process::FailedProcesses as _;
use arsenal_cluster::process::HealthTotals as _;
use arsenal_cluster::process::ProcessPage as _;
use arsenal_cluster::process::ProcessSandbox as _;
use arsenal_cluster::process::ProcessThresholds as _;
use arsenal_cluster::process::ProcessTrouble as _;
use arsenal_cluster::process::ProcessTroubles as _;
use arsenal_cluster::process::SimulatedActors as _;
use arsenal_cluster::process::Threshold as _;
use arsenal_cluster::process::UnhealthyProcess as _;
use arsenal_cluster::process::UnhealthyProcesses as _;
use arsenal_cluster::process::WaitingProcess as _;
use arsenal_cluster::process::ended as _;
use arsenal_cluster::process::ensure_process_exists as _;
use arsenal_cluster::process::merge_processes as _;
use arsenal_cluster::process::usual_mode as _;
use arsenal_cluster::resolution::plan as _;
use arsenal_cluster::resolution::plan::VotersRefused as _;
use arsenal_cluster::resolution::plan::refused as _;
use arsenal_cluster::resolution::refused as _;
use arsenal_cluster::sandbox::AppliedFault as _;
use arsenal_cluster::sandbox::Assigned as _;
use arsenal_cluster::sandbox::Baseline as _;
use arsenal_cluster::sandbox::HandedOver as _;
use arsenal_cluster::sandbox::InSandbox as _;
use arsenal_cluster::sandbox::Isolation as _;
use arsenal_cluster::sandbox::LaunchRequest as _;
use arsenal_cluster::sandbox::LoadRequest as _;
use arsenal_cluster::sandbox::NodeLoss as _;
use arsenal_cluster::sandbox::NodeRun as _;
use arsenal_cluster::sandbox::RestartRules as _;
use arsenal_cluster::sandbox::RestartStrategy as _;
use arsenal_cluster::sandbox::RunReport as _;
use arsenal_cluster::sandbox::RunState as _;
use arsenal_cluster::sandbox::STOP_WITHIN as _;
use arsenal_cluster::sandbox::SandboxChild as _;
use arsenal_cluster::sandbox::SandboxDefinition as _;
use arsenal_cluster::sandbox::SandboxFault as _;
use arsenal_cluster::sandbox::SandboxFaultKind as _;
use arsenal_cluster::sandbox::SandboxFaultResult as _;
use arsenal_cluster::sandbox::SandboxLauncher as _;
use arsenal_cluster::sandbox::SandboxLimits as _;
use arsenal_cluster::sandbox::SandboxMove as _;
use arsenal_cluster::sandbox::SandboxProcess as _;
use arsenal_cluster::sandbox::SandboxProgram as _;
use arsenal_cluster::sandbox::SandboxState as _;
use arsenal_cluster::sandbox::SandboxUsage as _;
use arsenal_cluster::sandbox::ShareReport as _;
use arsenal_cluster::sandbox::ShareRules as _;
use arsenal_cluster::sandbox::TIME_TO_LIVE_MAX as _;
use arsenal_cluster::sandbox::begin_fault as _;
use arsenal_cluster::sandbox::check_definition as _;
use arsenal_cluster::sandbox::create_best_effort as _;
use arsenal_cluster::sandbox::definition as _;
use arsenal_cluster::sandbox::delete_orphaned as _;
use arsenal_cluster::sandbox::delete_within as _;
use arsenal_cluster::sandbox::end_fault_share as _;
use arsenal_cluster::sandbox::end_faults as _;
use arsenal_cluster::sandbox::extend as _;
use arsenal_cluster::sandbox::fault_share as _;
use arsenal_cluster::sandbox::hand_over as _;
use arsenal_cluster::sandbox::inspect as _;
use arsenal_cluster::sandbox::keep_share as _;
use arsenal_cluster::sandbox::load_share as _;
use arsenal_cluster::sandbox::migrate as _;
use arsenal_cluster::sandbox::nodes_for_sandbox as _;
use arsenal_cluster::sandbox::reload as _;
use arsenal_cluster::sandbox::report_load as _;
use arsenal_cluster::sandbox::report_run as _;
use arsenal_cluster::sandbox::report_share as _;
use arsenal_cluster::sandbox::restart as _;
use arsenal_cluster::sandbox::restart_share as _;
use arsenal_cluster::sandbox::roll_back as _;
use arsenal_cluster::sandbox::scale as _;
use arsenal_cluster::sandbox::set_paused as _;
use arsenal_cluster::sandbox::start_load as _;
use arsenal_cluster::sandbox::stop_load as _;
use arsenal_cluster::sandbox::stop_load_share as _;
use arsenal_cluster::supervisor as _;
use arsenal_cluster::supervisor::Backup as _;
use arsenal_cluster::supervisor::BackupRecord as _;
use arsenal_cluster::supervisor::Candidate as _;
use arsenal_cluster::supervisor::Candidates as _;
use arsenal_cluster::supervisor::ChildClass as _;
use arsenal_cluster::supervisor::ChildReport as _;
use arsenal_cluster::supervisor::ChildRow as _;
use arsenal_cluster::supervisor::ChildState as _;
use arsenal_cluster::supervisor::ChildTrouble as _;
use arsenal_cluster::supervisor::DesiredChild as _;
use arsenal_cluster::supervisor::MAX_RESTARTS_DEFAULT as _;
use arsenal_cluster::supervisor::MAX_SECONDS_DEFAULT as _;
use arsenal_cluster::supervisor::Place as _;
use arsenal_cluster::supervisor::Placement as _;
use arsenal_cluster::supervisor::PlannedMove as _;
use arsenal_cluster::supervisor::Redistribution as _;
use arsenal_cluster::supervisor::RestartPolicy as _;
use arsenal_cluster::supervisor::Restored as _;
use arsenal_cluster::supervisor::SHUTDOWN_MS_DEFAULT as _;
use arsenal_cluster::supervisor::Strategy as _;
use arsenal_cluster::supervisor::SupervisorState as _;
use arsenal_cluster::supervisor::TroubledChild as _;
use arsenal_cluster::supervisor::new_child_name as _;
use arsenal_cluster::topology::known_node as _;
use arsenal_cluster::topology::topology_with as _;
use arsenal_cluster::trace::SessionNode as _;
use arsenal_core::clock as _;
use arsenal_core::clock::WallClock as _;
use arsenal_core::effect as _;
use arsenal_core::effect::Effect as _;
use arsenal_core::envelope::READS_UP_TO as _;
use arsenal_core::execution::panic_text as _;
use arsenal_core::follow as _;
use arsenal_core::follow::Followed as _;
use arsenal_core::follow::FollowedStream as _;
use arsenal_core::headers::CSRF as _;
use arsenal_core::http::METRICS_PATH as _;
use arsenal_core::http::json_request as _;
use arsenal_core::http::problem as _;
use arsenal_core::nearest as _;
use arsenal_core::nearest::meant as _;
use arsenal_core::openapi::VALUES as _;
use arsenal_core::partition::admit_here as _;
use arsenal_core::plain_text as _;
use arsenal_core::plain_text::NotText as _;
use arsenal_core::plain_text::plain_text as _;
use arsenal_core::process as _;
use arsenal_core::process::INTERNAL_GROUP_SCOPE as _;
use arsenal_core::process::InvalidProcessAddress as _;
use arsenal_core::process::InvalidProcessId as _;
use arsenal_core::process::InvalidProcessName as _;
use arsenal_core::process::InvalidSandboxId as _;
use arsenal_core::process::Pattern as _;
use arsenal_core::process::ProcessAddress as _;
use arsenal_core::process::ProcessCounts as _;
use arsenal_core::process::ProcessId as _;
use arsenal_core::process::ProcessName as _;
use arsenal_core::process::SandboxId as _;
use arsenal_core::registry::DASHBOARD_PATH as _;
use arsenal_core::telemetry::ChangeLog as _;
use arsenal_core::telemetry::ChangeMade as _;
use arsenal_core::telemetry::Exposition as _;
use arsenal_core::telemetry::Family as _;
use arsenal_core::telemetry::Kind as _;
use arsenal_core::telemetry::Labels as _;
use arsenal_core::telemetry::MetricsSource as _;
use arsenal_core::telemetry::OperationReading as _;
use arsenal_core::telemetry::SpansOnDemand as _;
use arsenal_core::telemetry::finish_log as _;
use arsenal_core::telemetry::readings as _;
use arsenal_dashboard::AddedPage as _;
use arsenal_dashboard::OwnPage as _;
use arsenal_dashboard::page as _;
use arsenal_dashboard::router as _;
use arsenal_directory::Directory as _;
use arsenal_directory::Host as _;
use arsenal_directory::InvalidScope as _;
use arsenal_directory::Scope as _;
use arsenal_directory::Told as _;
use arsenal_directory::VoterList as _;
use arsenal_directory::agreement as _;
use arsenal_directory::agreement::Agreed as _;
use arsenal_directory::agreement::Agreement as _;
use arsenal_directory::agreement::Answer as _;
use arsenal_directory::agreement::Command as _;
use arsenal_directory::agreement::Expected as _;
use arsenal_directory::agreement::LEASE as _;
use arsenal_directory::agreement::Owner as _;
use arsenal_directory::agreement::Record as _;
use arsenal_directory::agreement::RecordKey as _;
use arsenal_directory::agreement::Revision as _;
use arsenal_directory::agreement::Session as _;
use arsenal_directory::agreement::SessionNode as _;
use arsenal_directory::agreement::SimulatedDisk as _;
use arsenal_directory::agreement::Storage as _;
use arsenal_directory::agreement::Undecided as _;
use arsenal_directory::agreement::VoterCard as _;
use arsenal_directory::agreement::VoterId as _;
use arsenal_directory::names as _;
use arsenal_directory::names::Change as _;
use arsenal_directory::names::Digest as _;
use arsenal_directory::names::LostName as _;
use arsenal_directory::names::NAMES_MAX as _;
use arsenal_directory::names::NO_PROCESS as _;
use arsenal_directory::names::NameClass as _;
use arsenal_directory::names::NameEntry as _;
use arsenal_directory::names::NameEvent as _;
use arsenal_directory::names::NameEvents as _;
use arsenal_directory::names::NameRefused as _;
use arsenal_directory::names::Names as _;
use arsenal_directory::names::NamesReply as _;
use arsenal_directory::names::NamesUpdate as _;
use arsenal_directory::names::NewName as _;
use arsenal_directory::names::Part as _;
use arsenal_directory::names::Row as _;
use arsenal_directory::names::VALUE_BYTES_MAX as _;
use arsenal_directory::wire as _;
use arsenal_directory::wire::TAG as _;
use arsenal_health::history as _;
use arsenal_health::history::Aggregate as _;
use arsenal_health::history::Completed as _;
use arsenal_health::history::History as _;
use arsenal_health::history::Line as _;
use arsenal_health::history::Range as _;
use arsenal_health::history::Sample as _;
use arsenal_health::history::Summary as _;
use arsenal_health::judging as _;
use arsenal_health::judging::anomaly as _;
use arsenal_health::judging::anomaly::Detector as _;
use arsenal_health::judging::anomaly::Deviation as _;
use arsenal_health::judging::anomaly::SmallestChange as _;
use arsenal_health::judging::forecast as _;
use arsenal_health::judging::forecast::Forecast as _;
use arsenal_health::judging::forecast::forecast as _;
use arsenal_health::judging::peers as _;
use arsenal_health::judging::peers::PeerDeviation as _;
use arsenal_health::judging::peers::unlike_peers as _;
use arsenal_health::series as _;
use arsenal_health::series::SERIES as _;
use arsenal_health::series::Series as _;
use arsenal_health::series::Together as _;
use arsenal_health::series::Unit as _;
use arsenal_health::series::Values as _;
use arsenal_health::store as _;
use arsenal_health::store::Store as _;
use arsenal_health::timings as _;
use arsenal_health::timings::Timings as _;
use arsenal_macros::detector as _;
use arsenal_mcp::InvalidProfile as _;
use arsenal_mcp::PATH as _;
use arsenal_mcp::Profile as _;
use arsenal_mcp::StdioServer as _;
use arsenal_mcp::is_served as _;
use arsenal_mcp::router as _;
use arsenal_mcp::serve_stdio as _;
use arsenal_membership::Change as _;
use arsenal_membership::Chitchat as _;
use arsenal_membership::ClusterEvent as _;
use arsenal_membership::EVENTS_MAX as _;
use arsenal_membership::Electorate as _;
use arsenal_membership::EventFilter as _;
use arsenal_membership::EventId as _;
use arsenal_membership::EventKind as _;
use arsenal_membership::EventLog as _;
use arsenal_membership::Evidence as _;
use arsenal_membership::Gossip as _;
use arsenal_membership::Heard as _;
use arsenal_membership::InvalidEventId as _;
use arsenal_membership::InvalidZone as _;
use arsenal_membership::Judgement as _;
use arsenal_membership::LEASE as _;
use arsenal_membership::ListId as _;
use arsenal_membership::MEMBERS_MAX as _;
use arsenal_membership::MemberState as _;
use arsenal_membership::Members as _;
use arsenal_membership::Missed as _;
use arsenal_membership::NeverTold as _;
use arsenal_membership::NodeCard as _;
use arsenal_membership::NodeFacts as _;
use arsenal_membership::NotTakenIn as _;
use arsenal_membership::PathState as _;
use arsenal_membership::PeerRejected as _;
use arsenal_membership::ProcessCounts as _;
use arsenal_membership::QuorumReport as _;
use arsenal_membership::REASON_CLOSED as _;
use arsenal_membership::Resources as _;
use arsenal_membership::Role as _;
use arsenal_membership::STABLE_AFTER as _;
use arsenal_membership::Sighting as _;
use arsenal_membership::Split as _;
use arsenal_membership::VALUE_BYTES_MAX as _;
use arsenal_membership::VOTERS_MAX as _;
use arsenal_membership::VoterConfig as _;
use arsenal_membership::VoterStore as _;
use arsenal_membership::Zone as _;
use arsenal_membership::connections as _;
use arsenal_membership::connections::Connections as _;
use arsenal_membership::connections::DialFailure as _;
use arsenal_membership::connections::PathInfo as _;
use arsenal_membership::connections::Unreached as _;
use arsenal_membership::connections::Wires as _;
use arsenal_membership::connections::connections as _;
use arsenal_membership::discovery as _;
use arsenal_membership::discovery::ADDRESSES_MAX as _;
use arsenal_membership::discovery::Answer as _;
use arsenal_membership::discovery::CLUSTER_DOMAIN as _;
use arsenal_membership::discovery::Discovery as _;
use arsenal_membership::discovery::DiscoveryError as _;
use arsenal_membership::discovery::DiscoveryKind as _;
use arsenal_membership::discovery::DnsAddresses as _;
use arsenal_membership::discovery::DnsServices as _;
use arsenal_membership::discovery::KEPT_FOR as _;
use arsenal_membership::discovery::Kubernetes as _;
use arsenal_membership::discovery::LOOK_MAX as _;
use arsenal_membership::discovery::Local as _;
use arsenal_membership::discovery::LookError as _;
use arsenal_membership::discovery::MULTICAST_GROUP as _;
use arsenal_membership::discovery::Multicast as _;
use arsenal_membership::discovery::NameServers as _;
use arsenal_membership::discovery::SEED_FILE_BYTES_MAX as _;
use arsenal_membership::discovery::SeedFile as _;
use arsenal_membership::discovery::Service as _;
use arsenal_membership::discovery::ServicePort as _;
use arsenal_membership::discovery::Strategy as _;
use arsenal_membership::distribution as _;
use arsenal_membership::distribution::Distribution as _;
use arsenal_membership::distribution::NodeLoad as _;
use arsenal_membership::distribution::TypeSpread as _;
use arsenal_membership::distribution::distribution as _;
use arsenal_membership::partitions as _;
use arsenal_membership::partitions::Contradiction as _;
use arsenal_membership::partitions::GoneMember as _;
use arsenal_membership::partitions::LinkSelection as _;
use arsenal_membership::partitions::Look as _;
use arsenal_membership::partitions::NodeVerdict as _;
use arsenal_membership::partitions::Pair as _;
use arsenal_membership::partitions::PartitionSide as _;
use arsenal_membership::partitions::Partitions as _;
use arsenal_membership::partitions::Reachability as _;
use arsenal_membership::partitions::Sight as _;
only!(type arsenal_membership::partitions::advice);
only!(value arsenal_membership::partitions::advice);
use arsenal_membership::partitions::advice::advice as _;
use arsenal_membership::partitions::partitions as _;
use arsenal_membership::resolution as _;
use arsenal_membership::resolution::Resolution as _;
use arsenal_membership::resolution::VoterList as _;
use arsenal_membership::resolution::VotersRefused as _;
use arsenal_membership::resolution::plan as _;
use arsenal_membership::resolution::plan::VotersRefused as _;
use arsenal_membership::resolution::plan::refused as _;
use arsenal_membership::resolution::refused as _;
use arsenal_membership::topology as _;
use arsenal_membership::topology::Connection as _;
use arsenal_membership::topology::NodeInfo as _;
use arsenal_membership::topology::PartitionSide as _;
use arsenal_membership::topology::RegistryInfo as _;
use arsenal_membership::topology::Topology as _;
use arsenal_membership::topology::known_node as _;
use arsenal_membership::topology::node_info as _;
use arsenal_membership::topology::topology as _;
use arsenal_membership::topology::topology_with as _;
use arsenal_membership::watch_events as _;
use arsenal_network::Attempt as _;
use arsenal_network::CutChange as _;
use arsenal_network::CutLink as _;
use arsenal_network::DATAGRAM_BYTES_MAX as _;
use arsenal_network::DatagramKey as _;
use arsenal_network::DatagramKeys as _;
use arsenal_network::DialError as _;
use arsenal_network::Down as _;
use arsenal_network::DroppedDatagrams as _;
use arsenal_network::FRAME_BYTES_MAX as _;
use arsenal_network::FaultyNetwork as _;
use arsenal_network::InvalidPeerId as _;
use arsenal_network::Network as _;
use arsenal_network::Peer as _;
use arsenal_network::PeerId as _;
use arsenal_network::Refusals as _;
use arsenal_network::RefusedConnections as _;
use arsenal_network::SendError as _;
use arsenal_network::Sink as _;
use arsenal_network::WantedPeer as _;
use arsenal_network::endpoint as _;
use arsenal_network::endpoint::CALLS_IN_FLIGHT_MAX as _;
use arsenal_network::endpoint::Endpoint as _;
use arsenal_network::endpoint::Handler as _;
use arsenal_network::endpoint::Incoming as _;
use arsenal_network::endpoint::MISSED_MAX as _;
use arsenal_network::endpoint::PING_EVERY as _;
use arsenal_network::endpoint::PeerState as _;
use arsenal_network::endpoint::Priority as _;
use arsenal_network::endpoint::SERVED_MAX as _;
use arsenal_network::endpoint::STREAMS_OPENED_MAX as _;
use arsenal_network::endpoint::STREAMS_SERVED_MAX as _;
use arsenal_network::endpoint::STREAM_BYTES_MAX as _;
use arsenal_network::endpoint::STREAM_ITEMS_MAX as _;
use arsenal_network::endpoint::SUSPECT_AFTER as _;
use arsenal_network::endpoint::UNREAD_BYTES_MAX as _;
use arsenal_network::endpoint::URGENT_MAX as _;
use arsenal_network::ractor as _;
use arsenal_network::ractor::ClusterSecret as _;
use arsenal_network::ractor::ClusterTls as _;
use arsenal_network::ractor::OpenError as _;
use arsenal_network::ractor::RactorConfig as _;
use arsenal_network::ractor::RactorNetwork as _;
use arsenal_network::ractor::SessionServer as _;
use arsenal_network::ractor::TlsError as _;
use arsenal_network::seal as _;
use arsenal_network::seal::DatagramKey as _;
use arsenal_network::seal::DatagramKeys as _;
use arsenal_network::sim as _;
use arsenal_network::sim::DELAY_MIN as _;
use arsenal_network::sim::Delivery as _;
use arsenal_network::sim::LinkConditions as _;
use arsenal_network::sim::SimNetwork as _;
use arsenal_network::sim::Traffic as _;
use arsenal_network::sim::Wires as _;
use arsenal_network::uptime as _;
use arsenal_network::uptime::Uptime as _;
use arsenal_operations::caller as _;
use arsenal_operations::caller::Caller as _;
use arsenal_operations::caller::CallerRole as _;
use arsenal_operations::caller::show_caller as _;
use arsenal_operations::cluster::activity as _;
use arsenal_operations::cluster::activity::activity as _;
use arsenal_operations::cluster::faults as _;
use arsenal_operations::cluster::faults::create as _;
use arsenal_operations::cluster::faults::create::create_fault as _;
use arsenal_operations::cluster::faults::delete as _;
use arsenal_operations::cluster::faults::delete::delete_faults as _;
use arsenal_operations::cluster::faults::list as _;
use arsenal_operations::cluster::faults::list::list_faults as _;
use arsenal_operations::cluster::faults::shares as _;
use arsenal_operations::cluster::faults::shares::begin_share as _;
use arsenal_operations::cluster::faults::shares::end_shares as _;
use arsenal_operations::cluster::faults::shares::relay_end as _;
use arsenal_operations::cluster::findings as _;
use arsenal_operations::cluster::findings::list as _;
use arsenal_operations::cluster::findings::list::findings as _;
use arsenal_operations::cluster::findings::share as _;
use arsenal_operations::cluster::findings::share::share_findings as _;
use arsenal_operations::cluster::health as _;
use arsenal_operations::cluster::health::health as _;
use arsenal_operations::cluster::nodes::departures as _;
use arsenal_operations::cluster::nodes::departures::hear_departure as _;
use arsenal_operations::cluster::nodes::drain as _;
use arsenal_operations::cluster::nodes::drain::drain_node as _;
use arsenal_operations::cluster::nodes::health as _;
use arsenal_operations::cluster::nodes::health::NodeHealth as _;
use arsenal_operations::cluster::nodes::health::node_health as _;
use arsenal_operations::cluster::nodes::sandbox_shares::end_fault_share as _;
use arsenal_operations::cluster::nodes::sandbox_shares::fault_share as _;
use arsenal_operations::cluster::nodes::sandbox_shares::hand_over as _;
use arsenal_operations::cluster::nodes::sandbox_shares::keep_share as _;
use arsenal_operations::cluster::nodes::sandbox_shares::load_share as _;
use arsenal_operations::cluster::nodes::sandbox_shares::report_load as _;
use arsenal_operations::cluster::nodes::sandbox_shares::report_share as _;
use arsenal_operations::cluster::nodes::sandbox_shares::restart_share as _;
use arsenal_operations::cluster::nodes::sandbox_shares::stop_load_share as _;
use arsenal_operations::cluster::round_trips as _;
use arsenal_operations::cluster::round_trips::round_trips as _;
use arsenal_operations::cluster::sandboxes::clone as _;
use arsenal_operations::cluster::sandboxes::clone::clone_sandbox as _;
use arsenal_operations::cluster::sandboxes::events as _;
use arsenal_operations::cluster::sandboxes::events::sandbox_events as _;
use arsenal_operations::cluster::sandboxes::export as _;
use arsenal_operations::cluster::sandboxes::export::export_sandbox as _;
use arsenal_operations::cluster::sandboxes::extend as _;
use arsenal_operations::cluster::sandboxes::extend::extend_sandbox as _;
use arsenal_operations::cluster::sandboxes::faults as _;
use arsenal_operations::cluster::sandboxes::faults::end_faults_in_sandbox as _;
use arsenal_operations::cluster::sandboxes::faults::fault_sandbox as _;
use arsenal_operations::cluster::sandboxes::load as _;
use arsenal_operations::cluster::sandboxes::load::load_sandbox as _;
use arsenal_operations::cluster::sandboxes::load::stop_load_on_sandbox as _;
use arsenal_operations::cluster::sandboxes::migrate as _;
use arsenal_operations::cluster::sandboxes::migrate::migrate_sandbox as _;
use arsenal_operations::cluster::sandboxes::pause as _;
use arsenal_operations::cluster::sandboxes::pause::pause_sandbox as _;
use arsenal_operations::cluster::sandboxes::reload as _;
use arsenal_operations::cluster::sandboxes::reload::reload_sandbox as _;
use arsenal_operations::cluster::sandboxes::report as _;
use arsenal_operations::cluster::sandboxes::report::report_sandbox as _;
use arsenal_operations::cluster::sandboxes::restart as _;
use arsenal_operations::cluster::sandboxes::restart::restart_sandbox as _;
use arsenal_operations::cluster::sandboxes::resume as _;
use arsenal_operations::cluster::sandboxes::resume::resume_sandbox as _;
use arsenal_operations::cluster::sandboxes::scale as _;
use arsenal_operations::cluster::sandboxes::scale::scale_sandbox as _;
use arsenal_operations::health as _;
use arsenal_operations::health::alerts as _;
use arsenal_operations::health::alerts::acknowledge as _;
use arsenal_operations::health::alerts::acknowledge::acknowledge_alert as _;
use arsenal_operations::health::alerts::events as _;
use arsenal_operations::health::alerts::events::watch_alerts as _;
use arsenal_operations::health::alerts::list as _;
use arsenal_operations::health::alerts::list::Alerts as _;
use arsenal_operations::health::alerts::list::list_alerts as _;
use arsenal_operations::health::alerts::share as _;
use arsenal_operations::health::alerts::share::share_alerts as _;
use arsenal_operations::health::history as _;
use arsenal_operations::health::history::MeasurementHistory as _;
use arsenal_operations::health::history::SeriesHistory as _;
use arsenal_operations::health::history::history as _;
use arsenal_operations::health::history_shares as _;
use arsenal_operations::health::history_shares::share_history as _;
use arsenal_operations::health::metrics as _;
use arsenal_operations::health::metrics::metrics as _;
use arsenal_operations::health::silences as _;
use arsenal_operations::health::silences::create as _;
use arsenal_operations::health::silences::create::create_silence as _;
use arsenal_operations::health::silences::delete as _;
use arsenal_operations::health::silences::delete::delete_silence as _;
use arsenal_operations::health::silences::list as _;
use arsenal_operations::health::silences::list::list_silences as _;
use arsenal_operations::health::thresholds as _;
use arsenal_operations::health::thresholds::list as _;
use arsenal_operations::health::thresholds::list::list_thresholds as _;
use arsenal_operations::health::thresholds::reset as _;
use arsenal_operations::health::thresholds::reset::reset_threshold as _;
use arsenal_operations::health::thresholds::set as _;
use arsenal_operations::health::thresholds::set::set_threshold as _;
use arsenal_operations::health::top as _;
use arsenal_operations::health::top::top as _;
use arsenal_operations::registry as _;
use arsenal_operations::registry::change as _;
use arsenal_operations::registry::change::NameChange as _;
use arsenal_operations::registry::change::change_registry as _;
use arsenal_operations::registry::list as _;
use arsenal_operations::registry::list::RegisteredName as _;
use arsenal_operations::registry::list::list_registry as _;
use arsenal_operations::registry::members as _;
use arsenal_operations::registry::members::list_members as _;
use arsenal_operations::registry::register as _;
use arsenal_operations::registry::register::register as _;
use arsenal_operations::registry::set_value as _;
use arsenal_operations::registry::set_value::set_value as _;
use arsenal_operations::registry::unregister as _;
use arsenal_operations::registry::unregister::unregister as _;
use arsenal_operations::supervisor as _;
use arsenal_operations::supervisor::backup as _;
use arsenal_operations::supervisor::backup::backup as _;
use arsenal_operations::supervisor::children as _;
use arsenal_operations::supervisor::children::inspect as _;
use arsenal_operations::supervisor::children::inspect::inspect_child as _;
use arsenal_operations::supervisor::children::list as _;
use arsenal_operations::supervisor::children::list::list_children as _;
use arsenal_operations::supervisor::children::relocate as _;
use arsenal_operations::supervisor::children::relocate::relocate_child as _;
use arsenal_operations::supervisor::children::restart as _;
use arsenal_operations::supervisor::children::restart::restart_child as _;
use arsenal_operations::supervisor::children::start as _;
use arsenal_operations::supervisor::children::start::NewChild as _;
use arsenal_operations::supervisor::children::start::start_child as _;
use arsenal_operations::supervisor::children::terminate as _;
use arsenal_operations::supervisor::children::terminate::terminate_child as _;
use arsenal_operations::supervisor::drain as _;
use arsenal_operations::supervisor::drain::drain as _;
use arsenal_operations::supervisor::pause as _;
use arsenal_operations::supervisor::pause::pause as _;
use arsenal_operations::supervisor::rebalance as _;
use arsenal_operations::supervisor::rebalance::rebalance as _;
use arsenal_operations::supervisor::restore as _;
use arsenal_operations::supervisor::restore::restore as _;
use arsenal_operations::supervisor::resume as _;
use arsenal_operations::supervisor::resume::resume as _;
use arsenal_operations::supervisor::show as _;
use arsenal_operations::supervisor::show::show_supervisor as _;
use arsenal_operations::supervisor::undrain as _;
use arsenal_operations::supervisor::undrain::undrain as _;
use arsenal_operations::supervisor::what_if as _;
use arsenal_operations::supervisor::what_if::what_if as _;
use arsenal_operations::tools as _;
use arsenal_operations::tools::list as _;
use arsenal_operations::tools::list::list_tools as _;
use arsenal_operations::tools::restart as _;
use arsenal_operations::tools::restart::restart_tool as _;
use arsenal_operations::tools::show as _;
use arsenal_operations::tools::show::show_tool as _;

members!(arsenal_actors::blueprint::BlueprintSpec => {
    { fn f(it: &It) { _ = &it.build; } }
    { fn f(it: &It) { _ = &it.check; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.parameters; } }
    { fn f(it: &It) { _ = &it.source; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_actors::blueprint::Child, arsenal_actors::prelude::Child => {
    { fn f() { _ = <It>::spawn; } }
    { fn f() { _ = <It>::type_name; } }
    { fn f<A: ractor::Actor>() { _ = <It>::actor::<A>; } }
});

members!(arsenal_actors::blueprint_catalogue::BlueprintCatalogue => {
    { fn f() { _ = <It>::from_linked; } }
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::iter; } }
    { fn f() { _ = <It>::unknown; } }
    { fn f() { _ = <It>::without; } }
});

members!(arsenal_actors::blueprint_catalogue::DuplicateBlueprint => {
    { fn f(it: &It) { _ = &it.first; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.second; } }
});

members!(arsenal_actors::child_start::ChildStart, arsenal_cluster::child_start::ChildStart => {
    { fn f() { _ = <It>::current; } }
    { fn f(it: &It) { _ = &it.epoch; } }
    { fn f(it: &It) { _ = &it.moved_state; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f<T: serde::de::DeserializeOwned>() { _ = <It>::state::<T>; } }
});

members!(arsenal_actors::child_start::StartReason, arsenal_cluster::child_start::StartReason => {
    { fn f(it: &It) { if let It::Fresh { .. } = it {} } }
    { fn f(it: &It) { if let It::Moved { from: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Restarted { times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::TakenOver { from: _, .. } = it {} } }
});

members!(arsenal_actors::instrument::CountedFactory => {
    { fn f() { _ = <It>::before; } }
});

members!(arsenal_actors::instrument::FactoryCounters => {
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

members!(arsenal_actors::instrument::Handling, arsenal_cluster::instrument::Handling => {
    { fn f(it: &It) { _ = &it.duration; } }
    { fn f(it: &It) { _ = &it.waits; } }
});

members!(arsenal_actors::instrument::Instrumented, arsenal_actors::prelude::Instrumented => {
    { fn f<A>() { _ = <It<A>>::measured_fully; } }
    { fn f<A>() { _ = <It<A>>::new; } }
    { fn f<A>() { _ = <It<A>>::protected; } }
});

members!(arsenal_actors::instrument::SpawnInstrumented, arsenal_actors::prelude::SpawnInstrumented => {
    { fn f<Own: It>() { _ = <Own as It>::spawn_instant_instrumented; } }
    { fn f<Own: It>() { _ = <Own as It>::spawn_instrumented; } }
    { fn f<Own: It>() { _ = <Own as It>::spawn_linked_instrumented; } }
});

members!(arsenal_actors::instrument::SpawnInstrumentedLocal, arsenal_actors::prelude::SpawnInstrumentedLocal => {
    { fn f<Own: It>() { _ = <Own as It>::spawn_local_instrumented; } }
    { fn f<Own: It>() { _ = <Own as It>::spawn_local_linked_instrumented; } }
});

members!(arsenal_actors::message::ArsenalMessage, arsenal_actors::prelude::ArsenalMessage => {
    { fn f<Own: It>() { _ = <Own as It>::HAS_CALLS; } }
    { fn f<Own: It>() { _ = <Own as It>::VARIANTS; } }
    { fn f<Own: It>() { _ = <Own as It>::is_call; } }
    { fn f<Own: It>() { _ = <Own as It>::show; } }
    { fn f<Own: It>() { _ = <Own as It>::variant; } }
});

members!(arsenal_actors::message::EncodeError => {
    { fn f(it: &It) { if let It::Failed { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::TooLarge { .. } = it {} } }
});

members!(arsenal_actors::message::MessageError => {
    { fn f(it: &It) { if let It::Ended { .. } = it {} } }
    { fn f(it: &It) { if let It::Invalid { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoReply { .. } = it {} } }
    { fn f(it: &It) { if let It::NotACall { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OtherType { .. } = it {} } }
    { fn f(it: &It) { if let It::Unencodable { 0: _, .. } = it {} } }
});

members!(arsenal_actors::message::MessageJson => {
    { fn f(it: &It) { _ = &it.call; } }
    { fn f(it: &It) { _ = &it.check; } }
    { fn f(it: &It) { _ = &it.is_tagged; } }
    { fn f(it: &It) { _ = &it.send; } }
});

members!(arsenal_actors::message::MessageSpec => {
    { fn f() { _ = <It>::schema; } }
    { fn f() { _ = <It>::variant_schema; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_shown; } }
    { fn f(it: &It) { _ = &it.json; } }
    { fn f(it: &It) { _ = &it.type_id; } }
    { fn f(it: &It) { _ = &it.type_name; } }
    { fn f(it: &It) { _ = &it.variants; } }
});

members!(arsenal_actors::message::StateError => {
    { fn f(it: &It) { if let It::OtherType { .. } = it {} } }
    { fn f(it: &It) { if let It::Unencodable { 0: _, .. } = it {} } }
});

members!(arsenal_actors::message::StateSpec => {
    { fn f() { _ = <It>::schema; } }
    { fn f(it: &It) { _ = &it.schema_of; } }
    { fn f(it: &It) { _ = &it.to_json; } }
    { fn f(it: &It) { _ = &it.type_id; } }
    { fn f(it: &It) { _ = &it.type_name; } }
});

members!(arsenal_actors::message::VariantJson => {
    { fn f(it: &It) { _ = &it.payload; } }
    { fn f(it: &It) { _ = &it.reply; } }
});

members!(arsenal_actors::message::VariantSpec => {
    { fn f() { _ = <It>::reply_schema; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_call; } }
    { fn f(it: &It) { _ = &it.json; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_actors::prelude::Cursor => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::new(a0); } }
});

members!(arsenal_actors::prelude::Event => {
    { fn f<T>(a0: impl std::string::ToString) { _ = <It<T>>::new(a0, any()); } }
    { fn f<T>(it: &It<T>) { _ = &it.data; } }
    { fn f<T>(it: &It<T>) { _ = &it.id; } }
});

members!(arsenal_actors::prelude::FanOut => {
    { fn f<T>(it: &It<T>) { _ = &it.data; } }
    { fn f<T>(it: &It<T>) { _ = &it.failures; } }
    { fn f<T>(it: &It<T>) { _ = &it.failures_omitted; } }
    { fn f<T>(it: &It<T>) { _ = &it.nodes; } }
});

members!(arsenal_actors::prelude::NodeAnswer => {
    { fn f<T>(it: &It<T>) { _ = &it.answer; } }
    { fn f<T>(it: &It<T>) { _ = &it.node; } }
});

members!(arsenal_actors::prelude::NodeContext => {
    { fn f() { _ = <It>::alone; } }
    { fn f() { _ = <It>::alone_with; } }
    { fn f() { _ = <It>::last_event_id; } }
    { fn f() { _ = <It>::membership; } }
    { fn f() { _ = <It>::mode; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::node; } }
    { fn f() { _ = <It>::owner_of; } }
    { fn f() { _ = <It>::parts; } }
    { fn f() { _ = <It>::principal; } }
    { fn f() { _ = <It>::registry; } }
    { fn f() { _ = <It>::request_id; } }
    { fn f() { _ = <It>::time_left; } }
    { fn f() { _ = <It>::trace; } }
    { fn f<T: serde::de::DeserializeOwned + std::marker::Send + 'static>(a2: &(impl serde::Serialize)) { _ = <It>::follow::<T>(any(), any(), a2, any()); } }
    { fn f<T: serde::de::DeserializeOwned>(a2: &(impl serde::Serialize)) { _ = <It>::invoke::<T>(any(), any(), a2); } }
    { fn f<T: std::marker::Send + std::marker::Sync + 'static>() { _ = <It>::service::<T>; } }
});

members!(arsenal_actors::prelude::NodeName => {
    { fn f() { _ = <It>::as_str; } }
    { fn f() { _ = <It>::for_sandbox; } }
    { fn f() { _ = <It>::sandbox_host; } }
    { fn f<'a, Names: ?std::marker::Sized>() where &'a Names: std::iter::IntoIterator<Item = &'a It>, Names: 'a { _ = <It>::listed::<Names>; } }
});

members!(arsenal_actors::prelude::OperationError => {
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

members!(arsenal_actors::prelude::Page => {
    { fn f<T>() { _ = <It<T>>::last; } }
    { fn f<T>(a0: impl std::iter::IntoIterator<Item = T>, a2: impl std::ops::Fn(&T) -> arsenal_core::prelude::Cursor) { _ = <It<T>>::take(a0, any(), a2); } }
    { fn f<T>(it: &It<T>) { _ = &it.items; } }
    { fn f<T>(it: &It<T>) { _ = &it.next_cursor; } }
});

members!(arsenal_actors::process::AnyJson => {
    { fn f(it: &It) { _ = &it.0; } }
});

members!(arsenal_actors::process::FailedProcesses, arsenal_cluster::process::FailedProcesses => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.error; } }
    { fn f(it: &It) { _ = &it.handled; } }
    { fn f(it: &It) { _ = &it.in_a_row; } }
    { fn f(it: &It) { _ = &it.last_ago_ms; } }
    { fn f(it: &It) { _ = &it.location; } }
    { fn f(it: &It) { _ = &it.loop_status; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
    { fn f(it: &It) { _ = &it.unreplaced; } }
});

members!(arsenal_actors::process::FailureQuery => {
    { fn f() { _ = <It>::page; } }
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.after; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_actors::process::GroupPlace => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_actors::process::GroupQuery => {
    { fn f() { _ = <It>::page; } }
    { fn f(it: &It) { _ = &it.after; } }
    { fn f(it: &It) { _ = &it.include_internal; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_actors::process::HandlerTimes => {
    { fn f(it: &It) { _ = &it.max_us; } }
    { fn f(it: &It) { _ = &it.measured; } }
    { fn f(it: &It) { _ = &it.p50_us; } }
    { fn f(it: &It) { _ = &it.p90_us; } }
    { fn f(it: &It) { _ = &it.p99_us; } }
});

members!(arsenal_actors::process::Handling => {
    { fn f(it: &It) { _ = &it.for_ms; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.waits; } }
});

members!(arsenal_actors::process::Health => {
    { fn f() { _ = <It>::ok; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::critical(a0); } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::warning(a0); } }
    { fn f(it: &It) { _ = &it.reasons; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_actors::process::HealthStatus => {
    { fn f(it: &It) { if let It::Critical { .. } = it {} } }
    { fn f(it: &It) { if let It::Ok { .. } = it {} } }
    { fn f(it: &It) { if let It::Warning { .. } = it {} } }
});

members!(arsenal_actors::process::HealthTotals, arsenal_cluster::process::HealthTotals => {
    { fn f() { _ = <It>::total; } }
    { fn f(it: &It) { _ = &it.critical; } }
    { fn f(it: &It) { _ = &it.ok; } }
    { fn f(it: &It) { _ = &it.unknown; } }
    { fn f(it: &It) { _ = &it.warning; } }
});

members!(arsenal_actors::process::InvalidProcessName, arsenal_core::process::InvalidProcessName => {
    { fn f(it: &It) { if let It::Control { .. } = it {} } }
    { fn f(it: &It) { if let It::Dots { .. } = it {} } }
    { fn f(it: &It) { if let It::Length { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessId { .. } = it {} } }
});

members!(arsenal_actors::process::NameTaken => {
    { fn f(it: &It) { _ = &it.0; } }
});

members!(arsenal_actors::process::NamedProcess => {
    { fn f() { _ = <It>::of; } }
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.ractor_name; } }
});

members!(arsenal_actors::process::Names => {
    { fn f() { _ = <It>::find; } }
    { fn f() { _ = <It>::forget; } }
    { fn f() { _ = <It>::is_empty; } }
    { fn f() { _ = <It>::len; } }
    { fn f() { _ = <It>::list; } }
    { fn f() { _ = <It>::of; } }
    { fn f() { _ = <It>::register; } }
    { fn f(a1: impl std::ops::Fn(&str) -> bool) { _ = <It>::matching(any(), a1); } }
});

members!(arsenal_actors::process::NodeRanking => {
    { fn f<T>(it: &It<T>) { _ = &it.items; } }
    { fn f<T>(it: &It<T>) { _ = &it.limit; } }
    { fn f<T>(it: &It<T>) { _ = &it.sorting; } }
    { fn f<T>(it: &It<T>) { _ = &it.totals; } }
    { fn f<T>(it: &It<T>) { _ = &it.up_to; } }
});

members!(arsenal_actors::process::Omission => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.processes; } }
});

members!(arsenal_actors::process::OmittedBy => {
    { fn f(it: &It) { if let It::Depth { .. } = it {} } }
    { fn f(it: &It) { if let It::Limit { .. } = it {} } }
});

members!(arsenal_actors::process::Order => {
    { fn f(it: &It) { if let It::Asc { .. } = it {} } }
    { fn f(it: &It) { if let It::Desc { .. } = it {} } }
});

members!(arsenal_actors::process::Pattern, arsenal_core::process::Pattern => {
    { fn f() { _ = <It>::matches; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_actors::process::Position, arsenal_cluster::process::Position => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_actors::process::Process => {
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
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_actors::process::ProcessAddress, arsenal_core::process::ProcessAddress => {
    { fn f(it: &It) { if let It::Id { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Name { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameOn { 0: _, 1: _, .. } = it {} } }
});

members!(arsenal_actors::process::ProcessCounters => {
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

members!(arsenal_actors::process::ProcessFailure => {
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

members!(arsenal_actors::process::ProcessGroup => {
    { fn f(it: &It) { _ = &it.internal; } }
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.members_total; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_actors::process::ProcessId, arsenal_core::process::ProcessId => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.local; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_actors::process::ProcessKind => {
    { fn f(it: &It) { if let It::Internal { .. } = it {} } }
    { fn f(it: &It) { if let It::Supervisor { .. } = it {} } }
    { fn f(it: &It) { if let It::Worker { .. } = it {} } }
});

members!(arsenal_actors::process::ProcessName, arsenal_core::process::ProcessName => {
    { fn f() { _ = <It>::as_str; } }
});

members!(arsenal_actors::process::ProcessPage, arsenal_cluster::process::ProcessPage => {
    { fn f(it: &It) { _ = &it.page; } }
    { fn f(it: &It) { _ = &it.total; } }
    { fn f(it: &It) { _ = &it.totals_by_health; } }
});

members!(arsenal_actors::process::ProcessQuery => {
    { fn f() { _ = <It>::page; } }
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.after; } }
    { fn f(it: &It) { _ = &it.counts_totals; } }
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

members!(arsenal_actors::process::ProcessSandbox, arsenal_cluster::process::ProcessSandbox => {
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_actors::process::ProcessStatus => {
    { fn f(it: &It) { if let It::Draining { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
    { fn f(it: &It) { if let It::Starting { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopping { .. } = it {} } }
    { fn f(it: &It) { if let It::Unstarted { .. } = it {} } }
    { fn f(it: &It) { if let It::Upgrading { .. } = it {} } }
});

members!(arsenal_actors::process::ProcessTable => {
    { fn f() { _ = <It>::counts; } }
    { fn f() { _ = <It>::ended; } }
    { fn f() { _ = <It>::failures; } }
    { fn f() { _ = <It>::find; } }
    { fn f() { _ = <It>::find_free; } }
    { fn f() { _ = <It>::find_named; } }
    { fn f() { _ = <It>::groups; } }
    { fn f() { _ = <It>::id; } }
    { fn f() { _ = <It>::identify; } }
    { fn f() { _ = <It>::measure; } }
    { fn f() { _ = <It>::name; } }
    { fn f() { _ = <It>::names; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::rank; } }
    { fn f() { _ = <It>::restarts; } }
    { fn f() { _ = <It>::set_thresholds; } }
    { fn f() { _ = <It>::thresholds; } }
    { fn f() { _ = <It>::trees; } }
    { fn f() { _ = <It>::troubles; } }
    { fn f(it: &It) { _ = &it.home; } }
    { fn f<T: std::marker::Send + 'static>(a1: impl std::ops::FnOnce(&It) -> T + std::marker::Send + 'static) { _ = <It>::run_blocking::<T>(any(), a1); } }
});

members!(arsenal_actors::process::ProcessThresholds, arsenal_cluster::process::ProcessThresholds => {
    { fn f(it: &It) { _ = &it.failures_in_a_row; } }
    { fn f(it: &It) { _ = &it.handling_ms; } }
    { fn f(it: &It) { _ = &it.mailbox_depth; } }
    { fn f(it: &It) { _ = &it.oldest_message_ms; } }
});

members!(arsenal_actors::process::ProcessTrouble, arsenal_cluster::process::ProcessTrouble => {
    { fn f(it: &It) { if let It::Behind { mailbox_depth: _, oldest_ms: _, growth_per_s: _, busy_share: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Other { .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { rest_ms: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Stuck { message: _, waits: _, longest_ms: _, .. } = it {} } }
});

members!(arsenal_actors::process::ProcessTroubles, arsenal_cluster::process::ProcessTroubles => {
    { fn f(it: &It) { _ = &it.failed; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.unhealthy; } }
    { fn f(it: &It) { _ = &it.waiting; } }
});

members!(arsenal_actors::process::Rank => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.unit; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_actors::process::RankUnit => {
    { fn f(it: &It) { if let It::Count { .. } = it {} } }
    { fn f(it: &It) { if let It::Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::Us { .. } = it {} } }
});

members!(arsenal_actors::process::Ranked => {
    { fn f<Own: It>() { _ = <Own as It>::pid; } }
});

members!(arsenal_actors::process::Rates => {
    { fn f(it: &It) { _ = &it.busy_share; } }
    { fn f(it: &It) { _ = &it.handled_per_s; } }
    { fn f(it: &It) { _ = &it.over_ms; } }
    { fn f(it: &It) { _ = &it.sent_per_s; } }
});

members!(arsenal_actors::process::SortKey => {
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

members!(arsenal_actors::process::SortedBy => {
    { fn f(it: &It) { if let It::Change { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Failure { .. } = it {} } }
    { fn f(it: &It) { if let It::Number { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Start { .. } = it {} } }
});

members!(arsenal_actors::process::Sorting => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.order; } }
});

members!(arsenal_actors::process::Standing => {
    { fn f<T>(it: &It<T>) { _ = &it.row; } }
    { fn f<T>(it: &It<T>) { _ = &it.value; } }
});

members!(arsenal_actors::process::SupervisedProcess => {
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
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_actors::process::SupervisionTrees => {
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.roots; } }
    { fn f(it: &It) { _ = &it.shown; } }
});

members!(arsenal_actors::process::Threshold, arsenal_cluster::process::Threshold => {
    { fn f() { _ = <It>::status; } }
    { fn f(it: &It) { _ = &it.critical; } }
    { fn f(it: &It) { _ = &it.warning; } }
});

members!(arsenal_actors::process::TreesQuery => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.depth; } }
    { fn f(it: &It) { _ = &it.failing; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.root; } }
});

members!(arsenal_actors::process::UnhealthyProcess, arsenal_cluster::process::UnhealthyProcess => {
    { fn f(it: &It) { _ = &it.can_restart; } }
    { fn f(it: &It) { _ = &it.pid; } }
});

members!(arsenal_actors::process::UnhealthyProcesses, arsenal_cluster::process::UnhealthyProcesses => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.trouble; } }
    { fn f(it: &It) { _ = &it.worst; } }
});

members!(arsenal_actors::process::WaitingProcess, arsenal_cluster::process::WaitingProcess => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.for_ms; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.waits_for; } }
});

members!(arsenal_actors::trace::ChromeEvent => {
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

members!(arsenal_actors::trace::ChromeMetadata => {
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.is_running; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_actors::trace::ChromeTrace => {
    { fn f(it: &It) { _ = &it.display_time_unit; } }
    { fn f(it: &It) { _ = &it.metadata; } }
    { fn f(it: &It) { _ = &it.trace_events; } }
});

members!(arsenal_actors::trace::NodeSession => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.ended_at; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.started_at; } }
});

members!(arsenal_actors::trace::SessionEnd => {
    { fn f(it: &It) { if let It::Events { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessEnded { .. } = it {} } }
    { fn f(it: &It) { if let It::Request { .. } = it {} } }
    { fn f(it: &It) { if let It::Time { .. } = it {} } }
});

members!(arsenal_actors::trace::SessionId => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_actors::trace::SessionNode, arsenal_cluster::trace::SessionNode => {
    { fn f(it: &It) { _ = &it.clock; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_actors::trace::SessionShare => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.ended_at; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.plan; } }
    { fn f(it: &It) { _ = &it.started_at; } }
});

members!(arsenal_actors::trace::Sessions => {
    { fn f() { _ = <It>::close; } }
    { fn f() { _ = <It>::end; } }
    { fn f() { _ = <It>::events; } }
    { fn f() { _ = <It>::find; } }
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::list; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::start; } }
    { fn f() { _ = <It>::watch; } }
});

members!(arsenal_actors::trace::ShareEvents => {
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.share; } }
});

members!(arsenal_actors::trace::TraceEvent => {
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

members!(arsenal_actors::trace::TraceEvents => {
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_actors::trace::TraceKind => {
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Handled { .. } = it {} } }
    { fn f(it: &It) { if let It::Received { .. } = it {} } }
    { fn f(it: &It) { if let It::Replied { .. } = it {} } }
    { fn f(it: &It) { if let It::Sent { .. } = it {} } }
    { fn f(it: &It) { if let It::Spawned { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
});

members!(arsenal_actors::trace::TracePlan => {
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

members!(arsenal_actors::trace::TraceSession => {
    { fn f() { _ = <It>::of; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.is_running; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.plan; } }
});

members!(arsenal_actors::trace::Traced => {
    { fn f(it: &It) { if let It::Process { pid: _, follow: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Type { 0: _, .. } = it {} } }
});

members!(arsenal_actors::trace::TypePattern => {
    { fn f() { _ = <It>::as_str; } }
});

members!(arsenal_cli::Exit => {
    { fn f(it: &It) { if let It::Enough { .. } = it {} } }
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Interrupted { .. } = it {} } }
    { fn f(it: &It) { if let It::NotFound { .. } = it {} } }
    { fn f(it: &It) { if let It::Partial { .. } = it {} } }
    { fn f(it: &It) { if let It::Refused { .. } = it {} } }
    { fn f(it: &It) { if let It::Unauthorized { .. } = it {} } }
    { fn f(it: &It) { if let It::Unreachable { .. } = it {} } }
    { fn f(it: &It) { if let It::Usage { .. } = it {} } }
});

members!(arsenal_cli::Failure => {
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::failed(a0); } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::usage(a0); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::new(any(), a1); } }
    { fn f(it: &It) { _ = &it.exit; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.problem; } }
});

members!(arsenal_cli::new::AppFlags => {
    { fn f(it: &It) { _ = &it.arsenal; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.path; } }
});

members!(arsenal_cli::new::HttpMethod => {
    { fn f(it: &It) { if let It::Delete { .. } = it {} } }
    { fn f(it: &It) { if let It::Get { .. } = it {} } }
    { fn f(it: &It) { if let It::Patch { .. } = it {} } }
    { fn f(it: &It) { if let It::Post { .. } = it {} } }
    { fn f(it: &It) { if let It::Put { .. } = it {} } }
});

members!(arsenal_cli::new::NewCommand => {
    { fn f(it: &It) { if let It::App { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Operation { 0: _, .. } = it {} } }
});

members!(arsenal_cli::new::NewError => {
    { fn f() { _ = <It>::exit_code; } }
});

members!(arsenal_cli::new::OperationFlags => {
    { fn f(it: &It) { _ = &it.arsenal; } }
    { fn f(it: &It) { _ = &it.dry_run; } }
    { fn f(it: &It) { _ = &it.method; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.tag; } }
});

members!(arsenal_cli::settings::Place => {
    { fn f(it: &It) { _ = &it.authorities; } }
    { fn f(it: &It) { _ = &it.is_one_of_several; } }
    { fn f(it: &It) { _ = &it.server; } }
    { fn f(it: &It) { _ = &it.source; } }
    { fn f(it: &It) { _ = &it.token; } }
});

members!(arsenal_cli::settings::ServerFlags => {
    { fn f() { _ = <It>::client; } }
    { fn f() { _ = <It>::place; } }
    { fn f(it: &It) { _ = &it.ca_file; } }
    { fn f(it: &It) { _ = &it.context; } }
    { fn f(it: &It) { _ = &it.server; } }
    { fn f(it: &It) { _ = &it.simulated; } }
    { fn f(it: &It) { _ = &it.token_file; } }
});

members!(arsenal_cli::settings::local::LocalNode => {
    { fn f() { _ = <It>::announce; } }
    { fn f() { _ = <It>::url; } }
    { fn f(it: &It) { _ = &it.http; } }
    { fn f(it: &It) { _ = &it.is_encrypted; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.token_file; } }
});

members!(arsenal_cli::top::Page => {
    { fn f(it: &It) { if let It::Actors { .. } = it {} } }
    { fn f(it: &It) { if let It::Alerts { .. } = it {} } }
    { fn f(it: &It) { if let It::Events { .. } = it {} } }
    { fn f(it: &It) { if let It::Nodes { .. } = it {} } }
    { fn f(it: &It) { if let It::Now { .. } = it {} } }
    { fn f(it: &It) { if let It::Tree { .. } = it {} } }
});

members!(arsenal_cli::top::TopOptions => {
    { fn f(it: &It) { _ = &it.filter; } }
    { fn f(it: &It) { _ = &it.interval; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.once; } }
    { fn f(it: &It) { _ = &it.page; } }
});

members!(arsenal_client::About => {
    { fn f(it: &It) { _ = &it.etag; } }
    { fn f(it: &It) { _ = &it.is_partial; } }
    { fn f(it: &It) { _ = &it.is_stale; } }
    { fn f(it: &It) { _ = &it.media_type; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.request_id; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::Answer => {
    { fn f<T>(it: &It<T>) { _ = &it.about; } }
    { fn f<T>(it: &It<T>) { _ = &it.value; } }
});

members!(arsenal_client::Call => {
    { fn f() { _ = <It<arsenal_client::Events>>::events; } }
    { fn f() { _ = <It<bytes::Bytes>>::bytes; } }
    { fn f(a1: impl std::fmt::Display) { _ = <It<arsenal_client::Events>>::after(any(), a1); } }
    { fn f<T: serde::de::DeserializeOwned>() { _ = <It<T>>::json; } }
    { fn f<T>() { _ = <It<T>>::dry_run; } }
    { fn f<T>() { _ = <It<T>>::request; } }
    { fn f<T>() { _ = <It<T>>::timeout; } }
    { fn f<T>(a1: impl std::convert::Into<std::string::String>, a2: impl std::fmt::Display) { _ = <It<T>>::header(any(), a1, a2); } }
    { fn f<T>(a1: impl std::convert::Into<std::string::String>, a2: impl std::fmt::Display) { _ = <It<T>>::query(any(), a1, a2); } }
    { fn f<T>(a1: impl std::fmt::Display) { _ = <It<T>>::idempotency_key(any(), a1); } }
});

members!(arsenal_client::Client => {
    { fn f() { _ = <It>::alert_list; } }
    { fn f() { _ = <It>::alert_test; } }
    { fn f() { _ = <It>::alert_watch; } }
    { fn f() { _ = <It>::blueprint_list; } }
    { fn f() { _ = <It>::bytes; } }
    { fn f() { _ = <It>::caller_show; } }
    { fn f() { _ = <It>::chunks; } }
    { fn f() { _ = <It>::cluster_activity; } }
    { fn f() { _ = <It>::cluster_connections; } }
    { fn f() { _ = <It>::cluster_distribution; } }
    { fn f() { _ = <It>::cluster_events; } }
    { fn f() { _ = <It>::cluster_findings; } }
    { fn f() { _ = <It>::cluster_health; } }
    { fn f() { _ = <It>::cluster_partitions; } }
    { fn f() { _ = <It>::cluster_resolve_partition; } }
    { fn f() { _ = <It>::cluster_round_trips; } }
    { fn f() { _ = <It>::cluster_set_mode; } }
    { fn f() { _ = <It>::cluster_show_mode; } }
    { fn f() { _ = <It>::cluster_status; } }
    { fn f() { _ = <It>::cluster_topology; } }
    { fn f() { _ = <It>::events; } }
    { fn f() { _ = <It>::fault_create; } }
    { fn f() { _ = <It>::fault_delete; } }
    { fn f() { _ = <It>::fault_list; } }
    { fn f() { _ = <It>::group_list; } }
    { fn f() { _ = <It>::health_history; } }
    { fn f() { _ = <It>::health_metrics; } }
    { fn f() { _ = <It>::health_top; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::operation_list; } }
    { fn f() { _ = <It>::process_failures; } }
    { fn f() { _ = <It>::process_list; } }
    { fn f() { _ = <It>::process_start; } }
    { fn f() { _ = <It>::registry_list; } }
    { fn f() { _ = <It>::registry_list_members; } }
    { fn f() { _ = <It>::sandbox_create; } }
    { fn f() { _ = <It>::sandbox_list; } }
    { fn f() { _ = <It>::server; } }
    { fn f() { _ = <It>::silence_create; } }
    { fn f() { _ = <It>::silence_list; } }
    { fn f() { _ = <It>::simulation_create; } }
    { fn f() { _ = <It>::simulation_create_partition; } }
    { fn f() { _ = <It>::simulation_delete; } }
    { fn f() { _ = <It>::simulation_heal_partitions; } }
    { fn f() { _ = <It>::simulation_inspect; } }
    { fn f() { _ = <It>::simulation_pause_clock; } }
    { fn f() { _ = <It>::simulation_resume_clock; } }
    { fn f() { _ = <It>::simulation_set_links; } }
    { fn f() { _ = <It>::simulation_set_speed; } }
    { fn f() { _ = <It>::simulation_step_clock; } }
    { fn f() { _ = <It>::supervisor_backup; } }
    { fn f() { _ = <It>::supervisor_list; } }
    { fn f() { _ = <It>::supervisor_list_children; } }
    { fn f() { _ = <It>::supervisor_pause; } }
    { fn f() { _ = <It>::supervisor_rebalance; } }
    { fn f() { _ = <It>::supervisor_restore; } }
    { fn f() { _ = <It>::supervisor_resume; } }
    { fn f() { _ = <It>::supervisor_show; } }
    { fn f() { _ = <It>::supervisor_start_child; } }
    { fn f() { _ = <It>::supervisor_trees; } }
    { fn f() { _ = <It>::supervisor_what_if; } }
    { fn f() { _ = <It>::threshold_list; } }
    { fn f() { _ = <It>::tool_list; } }
    { fn f() { _ = <It>::trace_create; } }
    { fn f() { _ = <It>::trace_list; } }
    { fn f() { _ = <It>::trouble_create; } }
    { fn f() { _ = <It>::trouble_delete; } }
    { fn f() { _ = <It>::with_authorities; } }
    { fn f() { _ = <It>::with_mode; } }
    { fn f() { _ = <It>::with_server; } }
    { fn f() { _ = <It>::with_token; } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::alert_acknowledge(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::blueprint_inspect(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::node_drain(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::node_health(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::node_inspect(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::operation_inspect(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_find(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_inspect(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_measure(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_message(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_pause(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_restart(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_resume(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_state(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_stop(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::process_trace(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::registry_register(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::registry_set_value(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::registry_unregister(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_clone(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_delete(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_end_fault(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_events(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_export(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_extend(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_fault(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_inspect(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_load(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_migrate(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_pause(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_reload(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_report(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_restart(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_resume(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_scale(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::sandbox_stop_load(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::silence_delete(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::simulation_fail_node(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::simulation_freeze_node(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::simulation_recover_node(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::simulation_thaw_node(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::supervisor_drain(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::supervisor_inspect_child(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::supervisor_move_child(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::supervisor_restart_child(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::supervisor_terminate_child(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::supervisor_undrain(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::threshold_reset(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::threshold_set(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::tool_restart(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::tool_show(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::trace_delete(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::trace_events(any(), a1); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::trace_export(any(), a1, any()); } }
    { fn f(a1: impl std::fmt::Display) { _ = <It>::trace_inspect(any(), a1, any()); } }
    { fn f<T: serde::de::DeserializeOwned>() { _ = <It>::call::<T>; } }
});

members!(arsenal_client::Error => {
    { fn f() { _ = <It>::problem; } }
    { fn f(it: &It) { if let It::Problem { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unanswered { server: _, reason: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unexpected { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unreachable { server: _, reason: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unusable { 0: _, .. } = it {} } }
});

members!(arsenal_client::Event => {
    { fn f(it: &It) { _ = &it.data; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.json; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f<T: serde::de::DeserializeOwned>() { _ = <It>::read::<T>; } }
});

members!(arsenal_client::FromNode => {
    { fn f<T>(it: &It<T>) { _ = &it.data; } }
    { fn f<T>(it: &It<T>) { _ = &it.node; } }
});

members!(arsenal_client::Gathered => {
    { fn f<T>(it: &It<T>) { _ = &it.data; } }
    { fn f<T>(it: &It<T>) { _ = &it.failures; } }
    { fn f<T>(it: &It<T>) { _ = &it.failures_omitted; } }
    { fn f<T>(it: &It<T>) { _ = &it.nodes; } }
});

members!(arsenal_client::NodeCount => {
    { fn f(it: &It) { _ = &it.answered; } }
    { fn f(it: &It) { _ = &it.asked; } }
});

members!(arsenal_client::NodeFailure => {
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.other; } }
});

members!(arsenal_client::Page => {
    { fn f<T>(it: &It<T>) { _ = &it.items; } }
    { fn f<T>(it: &It<T>) { _ = &it.next_cursor; } }
});

members!(arsenal_client::Problem => {
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.other; } }
    { fn f(it: &It) { _ = &it.request_id; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.suggestion; } }
    { fn f(it: &It) { _ = &it.title; } }
    { fn f(it: &It) { _ = &it.violations; } }
});

members!(arsenal_client::Request => {
    { fn f() { _ = <It>::dry_run; } }
    { fn f() { _ = <It>::json; } }
    { fn f() { _ = <It>::method; } }
    { fn f() { _ = <It>::path_and_query; } }
    { fn f() { _ = <It>::timeout; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::get(a0); } }
    { fn f(a1: &(impl serde::Serialize)) { _ = <It>::json_of(any(), a1); } }
    { fn f(a1: &(impl serde::Serialize)) { _ = <It>::query_of(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::new(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::raw(any(), a1, any()); } }
    { fn f(a1: impl std::convert::Into<std::string::String>, a2: impl std::fmt::Display) { _ = <It>::header(any(), a1, a2); } }
    { fn f(a1: impl std::convert::Into<std::string::String>, a2: impl std::fmt::Display) { _ = <It>::query(any(), a1, a2); } }
    { fn f(a2: impl std::fmt::Display) { _ = <It>::path(any(), any(), a2); } }
    { fn f(a2: impl std::fmt::Display) { _ = <It>::with_query(any(), any(), a2); } }
});

members!(arsenal_client::Violation => {
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.place; } }
    { fn f(it: &It) { _ = &it.pointer; } }
});

members!(arsenal_client::types::Acknowledgement => {
    { fn f(it: &It) { _ = &it.at_ms; } }
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.note; } }
});

members!(arsenal_client::types::Aggregate => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Max { .. } = it {} } }
    { fn f(it: &It) { if let It::Mean { .. } = it {} } }
    { fn f(it: &It) { if let It::Min { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::Alert => {
    { fn f(it: &It) { _ = &it.acknowledged; } }
    { fn f(it: &It) { _ = &it.changed_at_ms; } }
    { fn f(it: &It) { _ = &it.concerned; } }
    { fn f(it: &It) { _ = &it.ended_at_ms; } }
    { fn f(it: &It) { _ = &it.finding; } }
    { fn f(it: &It) { _ = &it.fired_at_ms; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.is_firing; } }
    { fn f(it: &It) { _ = &it.notified_at_ms; } }
    { fn f(it: &It) { _ = &it.raised_by; } }
    { fn f(it: &It) { _ = &it.silenced_by; } }
    { fn f(it: &It) { _ = &it.since; } }
});

members!(arsenal_client::types::AlertAcknowledgeBody => {
    { fn f(it: &It) { _ = &it.note; } }
});

members!(arsenal_client::types::AlertListQuery => {
    { fn f(it: &It) { _ = &it.ended; } }
});

members!(arsenal_client::types::AlertWatchQuery => {
    { fn f(it: &It) { _ = &it.include_firing; } }
});

members!(arsenal_client::types::Alerts => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.firing; } }
});

members!(arsenal_client::types::Ancestor => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::AppliedFault => {
    { fn f(it: &It) { _ = &it.actors; } }
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::Assigned => {
    { fn f(it: &It) { _ = &it.child; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.first; } }
    { fn f(it: &It) { _ = &it.from; } }
});

members!(arsenal_client::types::Backup => {
    { fn f(it: &It) { _ = &it.records; } }
});

members!(arsenal_client::types::BackupRecord => {
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_client::types::Baseline => {
    { fn f(it: &It) { _ = &it.failed; } }
    { fn f(it: &It) { _ = &it.p50_ms; } }
    { fn f(it: &It) { _ = &it.p50_ratio; } }
    { fn f(it: &It) { _ = &it.p99_ms; } }
    { fn f(it: &It) { _ = &it.p99_ratio; } }
    { fn f(it: &It) { _ = &it.replies_per_second_ratio; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_client::types::BlueprintDetail => {
    { fn f(it: &It) { _ = &it.arguments_schema; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.description; } }
});

members!(arsenal_client::types::BlueprintInfo => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.package; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_client::types::BlueprintListQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.limit; } }
});

members!(arsenal_client::types::Caller => {
    { fn f(it: &It) { _ = &it.is_authenticated; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.signed_in_until; } }
});

members!(arsenal_client::types::CallerRole => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Admin { .. } = it {} } }
    { fn f(it: &It) { if let It::Nobody { .. } = it {} } }
    { fn f(it: &It) { if let It::Operate { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Read { .. } = it {} } }
});

members!(arsenal_client::types::Change => {
    { fn f(it: &It) { if let It::BeatRestarted { times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Changed { by: _, operation: _, outcome: _, path: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::EventsMissed { why: _, .. } = it {} } }
    { fn f(it: &It) { if let It::GossipRestarted { times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { by: _, node: _, until: _, .. } = it {} } }
    { fn f(it: &It) { if let It::LinkHealed { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameHeld { holder: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameRefused { generation: _, holder: _, node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NodeForgotten { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NodeStatus { before: _, generation: _, node: _, reason: _, status: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { for_ms: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessFailed { error: _, name: _, pid: _, times: _, type_: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessRestarted { pid: _, restarts: _, times: _, type_: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxCreated { id: _, name: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxDeleted { id: _, name: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { evidence: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrainResolved { .. } = it {} } }
    { fn f(it: &It) { if let It::Verdict { before: _, missing: _, verdict: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Voters { version: _, voters: _, .. } = it {} } }
});

members!(arsenal_client::types::ChildClass => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Eventual { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Strict { .. } = it {} } }
});

members!(arsenal_client::types::ChildReport => {
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.restarts_left; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_client::types::ChildRequest => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.nodes; } }
});

members!(arsenal_client::types::ChildRequestInput => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.nodes; } }
});

members!(arsenal_client::types::ChildRow => {
    { fn f(it: &It) { _ = &it.desired; } }
    { fn f(it: &It) { _ = &it.desired_node; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.report; } }
    { fn f(it: &It) { _ = &it.why_not_running; } }
});

members!(arsenal_client::types::ChildState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Done { .. } = it {} } }
    { fn f(it: &It) { if let It::GaveUp { .. } = it {} } }
    { fn f(it: &It) { if let It::Moving { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
    { fn f(it: &It) { if let It::Starting { .. } = it {} } }
    { fn f(it: &It) { if let It::Waiting { .. } = it {} } }
});

members!(arsenal_client::types::ChromeEvent => {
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

members!(arsenal_client::types::ChromeMetadata => {
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.is_running; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_client::types::ClockStatus => {
    { fn f(it: &It) { _ = &it.behind; } }
    { fn f(it: &It) { _ = &it.given_up_ms; } }
    { fn f(it: &It) { _ = &it.paused; } }
    { fn f(it: &It) { _ = &it.shows; } }
    { fn f(it: &It) { _ = &it.speed; } }
    { fn f(it: &It) { _ = &it.speed_reached; } }
    { fn f(it: &It) { _ = &it.virtual_ms; } }
});

members!(arsenal_client::types::ClusterActivityQuery => {
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.replay; } }
    { fn f(it: &It) { _ = &it.since; } }
});

members!(arsenal_client::types::ClusterDistributionQuery => {
    { fn f(it: &It) { _ = &it.include_internal; } }
});

members!(arsenal_client::types::ClusterEvent => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.change; } }
    { fn f(it: &It) { _ = &it.number; } }
    { fn f(it: &It) { _ = &it.seen_by; } }
});

members!(arsenal_client::types::ClusterEventsQuery => {
    { fn f(it: &It) { _ = &it.include_activity; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.replay; } }
});

members!(arsenal_client::types::ClusterFindingsQuery => {
    { fn f(it: &It) { _ = &it.at; } }
});

members!(arsenal_client::types::ClusterHealth => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.reasons; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::ClusterMode => {
    { fn f(it: &It) { _ = &it.entry; } }
    { fn f(it: &It) { _ = &it.has_simulation; } }
    { fn f(it: &It) { _ = &it.mode; } }
});

members!(arsenal_client::types::ClusterPartitionsQuery => {
    { fn f(it: &It) { _ = &it.pairs; } }
});

members!(arsenal_client::types::ClusterResolvePartitionBody => {
    { fn f(it: &It) { _ = &it.confirm; } }
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_client::types::ClusterRoundTripsQuery => {
    { fn f(it: &It) { _ = &it.min_ms; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::ClusterSetModeBody => {
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::ClusterStatus => {
    { fn f(it: &It) { _ = &it.advice; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.quorum; } }
    { fn f(it: &It) { _ = &it.versions; } }
    { fn f(it: &It) { _ = &it.voters_version; } }
});

members!(arsenal_client::types::ClusterTopologyQuery => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.include_processes; } }
    { fn f(it: &It) { _ = &it.links; } }
});

members!(arsenal_client::types::Connection => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.missed; } }
    { fn f(it: &It) { _ = &it.round_trip_ms; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::Connections => {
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

members!(arsenal_client::types::Contradiction => {
    { fn f(it: &It) { if let It::BothDecide { one: _, other: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OneSideDisagrees { may_decide: _, may_not: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OtherVoters { node: _, version: _, voters: _, .. } = it {} } }
});

members!(arsenal_client::types::Delivery => {
    { fn f(it: &It) { _ = &it.error; } }
    { fn f(it: &It) { _ = &it.target; } }
});

members!(arsenal_client::types::DesiredChild => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.created_at; } }
    { fn f(it: &It) { _ = &it.max_restarts; } }
    { fn f(it: &It) { _ = &it.max_seconds; } }
    { fn f(it: &It) { _ = &it.placement; } }
    { fn f(it: &It) { _ = &it.preferred_node; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.restart_requests; } }
    { fn f(it: &It) { _ = &it.shutdown_ms; } }
});

members!(arsenal_client::types::DialFailure => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.failed_since; } }
    { fn f(it: &It) { _ = &it.next_try_in_ms; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_client::types::Discovery => {
    { fn f(it: &It) { _ = &it.addresses; } }
    { fn f(it: &It) { _ = &it.answered_at; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.left_out; } }
    { fn f(it: &It) { _ = &it.next_try_at; } }
    { fn f(it: &It) { _ = &it.watches; } }
});

members!(arsenal_client::types::DiscoveryError => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.message; } }
});

members!(arsenal_client::types::DiscoveryKind => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Custom { .. } = it {} } }
    { fn f(it: &It) { if let It::Dns { .. } = it {} } }
    { fn f(it: &It) { if let It::File { .. } = it {} } }
    { fn f(it: &It) { if let It::Kubernetes { .. } = it {} } }
    { fn f(it: &It) { if let It::Local { .. } = it {} } }
    { fn f(it: &It) { if let It::Multicast { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Srv { .. } = it {} } }
    { fn f(it: &It) { if let It::Static { .. } = it {} } }
});

members!(arsenal_client::types::Distribution => {
    { fn f(it: &It) { _ = &it.busy_skew; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.skew; } }
    { fn f(it: &It) { _ = &it.total; } }
    { fn f(it: &It) { _ = &it.types; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
});

members!(arsenal_client::types::Drained => {
    { fn f(it: &It) { _ = &it.cut_off; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.sandboxes; } }
});

members!(arsenal_client::types::DroppedDatagrams => {
    { fn f(it: &It) { _ = &it.foreign; } }
    { fn f(it: &It) { _ = &it.skewed; } }
});

members!(arsenal_client::types::DryRun => {
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.partition; } }
});

members!(arsenal_client::types::DryRunNode => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reachable; } }
});

members!(arsenal_client::types::DryRunPartition => {
    { fn f(it: &It) { _ = &it.needs; } }
    { fn f(it: &It) { _ = &it.verdict; } }
});

members!(arsenal_client::types::EndMode => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Drain { .. } = it {} } }
    { fn f(it: &It) { if let It::Kill { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Stop { .. } = it {} } }
});

members!(arsenal_client::types::EndedSimulation => {
    { fn f(it: &It) { _ = &it.node_count; } }
    { fn f(it: &It) { _ = &it.seed; } }
    { fn f(it: &It) { _ = &it.virtual_ms; } }
});

members!(arsenal_client::types::EndedTrouble => {
    { fn f(it: &It) { _ = &it.sandboxes; } }
});

members!(arsenal_client::types::EventKind => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::BeatRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::Changed { .. } = it {} } }
    { fn f(it: &It) { if let It::EventsMissed { .. } = it {} } }
    { fn f(it: &It) { if let It::GossipRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkHealed { .. } = it {} } }
    { fn f(it: &It) { if let It::NameHeld { .. } = it {} } }
    { fn f(it: &It) { if let It::NameRefused { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeForgotten { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeStatus { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessFailed { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxCreated { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxDeleted { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrainResolved { .. } = it {} } }
    { fn f(it: &It) { if let It::Verdict { .. } = it {} } }
    { fn f(it: &It) { if let It::Voters { .. } = it {} } }
});

members!(arsenal_client::types::Evidence => {
    { fn f(it: &It) { if let It::DuplicateName { generations: _, node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SeenBy { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::VoterLists { node: _, ours: _, theirs: _, .. } = it {} } }
});

members!(arsenal_client::types::FactoryCounters => {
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

members!(arsenal_client::types::Fault => {
    { fn f(it: &It) { _ = &it.begins_at; } }
    { fn f(it: &It) { _ = &it.between; } }
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.ends_at; } }
    { fn f(it: &It) { _ = &it.ends_in_ms; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.said_by; } }
});

members!(arsenal_client::types::FaultCreateBody => {
    { fn f(it: &It) { _ = &it.between; } }
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.kind; } }
});

members!(arsenal_client::types::FaultDeleteQuery => {
    { fn f(it: &It) { _ = &it.between; } }
});

members!(arsenal_client::types::FaultKind => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::Faults => {
    { fn f(it: &It) { _ = &it.allowed_on; } }
    { fn f(it: &It) { _ = &it.faults; } }
});

members!(arsenal_client::types::Finding => {
    { fn f(it: &It) { _ = &it.advice; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.detector; } }
    { fn f(it: &It) { _ = &it.evidence; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.level; } }
    { fn f(it: &It) { _ = &it.meaning; } }
    { fn f(it: &It) { _ = &it.measure; } }
    { fn f(it: &It) { _ = &it.next; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.numbers; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.summary; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::FindingCode => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Anomaly { .. } = it {} } }
    { fn f(it: &It) { if let It::ChildMisplaced { .. } = it {} } }
    { fn f(it: &It) { if let It::ChildMissing { .. } = it {} } }
    { fn f(it: &It) { if let It::ClockSkew { .. } = it {} } }
    { fn f(it: &It) { if let It::CrashLoop { .. } = it {} } }
    { fn f(it: &It) { if let It::Custom { .. } = it {} } }
    { fn f(it: &It) { if let It::Deadlock { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskShort { .. } = it {} } }
    { fn f(it: &It) { if let It::FailingTree { .. } = it {} } }
    { fn f(it: &It) { if let It::Failures { .. } = it {} } }
    { fn f(it: &It) { if let It::FilesShort { .. } = it {} } }
    { fn f(it: &It) { if let It::GossipFailing { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxGrowth { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryShort { .. } = it {} } }
    { fn f(it: &It) { if let It::Minority { .. } = it {} } }
    { fn f(it: &It) { if let It::NamesInConflict { .. } = it {} } }
    { fn f(it: &It) { if let It::NoLeader { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeCutOff { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeDiffers { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeDown { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeSilent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationFailing { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationSlow { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Partition { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessUnwell { .. } = it {} } }
    { fn f(it: &It) { if let It::RestartsShort { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxLost { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxOrphaned { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::StoreFailing { .. } = it {} } }
    { fn f(it: &It) { if let It::StuckHandler { .. } = it {} } }
    { fn f(it: &It) { if let It::ToolFailed { .. } = it {} } }
    { fn f(it: &It) { if let It::VersionSkew { .. } = it {} } }
    { fn f(it: &It) { if let It::VoterMissing { .. } = it {} } }
});

members!(arsenal_client::types::FindingLevel => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Critical { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Warning { .. } = it {} } }
});

members!(arsenal_client::types::Findings => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.findings; } }
    { fn f(it: &It) { _ = &it.looked_at; } }
});

members!(arsenal_client::types::GoneMember => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::GroupListQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.include_internal; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_client::types::GroupName => {
    { fn f(it: &It) { _ = &it.group; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_client::types::HandlerTimes => {
    { fn f(it: &It) { _ = &it.max_us; } }
    { fn f(it: &It) { _ = &it.measured; } }
    { fn f(it: &It) { _ = &it.p50_us; } }
    { fn f(it: &It) { _ = &it.p90_us; } }
    { fn f(it: &It) { _ = &it.p99_us; } }
});

members!(arsenal_client::types::Handling => {
    { fn f(it: &It) { _ = &it.for_ms; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.waits; } }
});

members!(arsenal_client::types::HealedLinks => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.unreached; } }
});

members!(arsenal_client::types::Health => {
    { fn f(it: &It) { _ = &it.reasons; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::HealthHistoryQuery => {
    { fn f(it: &It) { _ = &it.aggregate; } }
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.points; } }
    { fn f(it: &It) { _ = &it.series; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::HealthMetricsQuery => {
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::HealthReason => {
    { fn f(it: &It) { _ = &it.finding; } }
    { fn f(it: &It) { _ = &it.level; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_client::types::HealthStatus => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Critical { .. } = it {} } }
    { fn f(it: &It) { if let It::Ok { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Warning { .. } = it {} } }
});

members!(arsenal_client::types::HealthTopQuery => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.by; } }
});

members!(arsenal_client::types::HealthTotals => {
    { fn f(it: &It) { _ = &it.critical; } }
    { fn f(it: &It) { _ = &it.ok; } }
    { fn f(it: &It) { _ = &it.unknown; } }
    { fn f(it: &It) { _ = &it.warning; } }
});

members!(arsenal_client::types::HealthVerdict => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Critical { .. } = it {} } }
    { fn f(it: &It) { if let It::Degraded { .. } = it {} } }
    { fn f(it: &It) { if let It::Healthy { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { .. } = it {} } }
    { fn f(it: &It) { if let It::Warning { .. } = it {} } }
});

members!(arsenal_client::types::Isolation => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::InNode { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Process { .. } = it {} } }
});

members!(arsenal_client::types::KnownMember => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::LastSaid => {
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.unreachable; } }
    { fn f(it: &It) { _ = &it.verdict; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_client::types::LinkSelection => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::All { .. } = it {} } }
    { fn f(it: &It) { if let It::Broken { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::LinkStatus => {
    { fn f(it: &It) { _ = &it.cut; } }
    { fn f(it: &It) { _ = &it.delay_ms; } }
    { fn f(it: &It) { _ = &it.duplication; } }
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.jitter_ms; } }
    { fn f(it: &It) { _ = &it.loss; } }
    { fn f(it: &It) { _ = &it.reordering; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::Look => {
    { fn f(it: &It) { _ = &it.sight; } }
    { fn f(it: &It) { _ = &it.since; } }
});

members!(arsenal_client::types::LookedAt => {
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.sandboxes; } }
    { fn f(it: &It) { _ = &it.unlisted; } }
});

members!(arsenal_client::types::MeasureMode => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Full { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Sampled { .. } = it {} } }
});

members!(arsenal_client::types::MeasurementHistory => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.from_ms; } }
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.series; } }
    { fn f(it: &It) { _ = &it.step_s; } }
});

members!(arsenal_client::types::MessageInfo => {
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_call; } }
    { fn f(it: &It) { _ = &it.is_offered; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_client::types::MessageMode => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Call { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Send { .. } = it {} } }
});

members!(arsenal_client::types::MessageOutcome => {
    { fn f(it: &It) { _ = &it.mailbox_depth; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.reply; } }
});

members!(arsenal_client::types::Missed => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Forgotten { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OtherNode { .. } = it {} } }
    { fn f(it: &It) { if let It::Restarted { .. } = it {} } }
});

members!(arsenal_client::types::Mode => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Cluster { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Simulated { .. } = it {} } }
});

members!(arsenal_client::types::NameClass => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Eventual { .. } = it {} } }
    { fn f(it: &It) { if let It::Local { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Strict { .. } = it {} } }
});

members!(arsenal_client::types::NamedProcess => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.ractor_name; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::NextOperation => {
    { fn f(it: &It) { _ = &it.body; } }
    { fn f(it: &It) { _ = &it.label; } }
    { fn f(it: &It) { _ = &it.method; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.path; } }
});

members!(arsenal_client::types::NodeDetail => {
    { fn f(it: &It) { _ = &it.known_by; } }
    { fn f(it: &It) { _ = &it.last_said; } }
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.quorum; } }
    { fn f(it: &It) { _ = &it.seen; } }
    { fn f(it: &It) { _ = &it.unanswered; } }
});

members!(arsenal_client::types::NodeDrainBody => {
    { fn f(it: &It) { _ = &it.grace_ms; } }
});

members!(arsenal_client::types::NodeHealth => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.findings; } }
    { fn f(it: &It) { _ = &it.measurements; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::NodeInfo => {
    { fn f(it: &It) { _ = &it.cluster_address; } }
    { fn f(it: &It) { _ = &it.facts_age_ms; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.http_address; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.os_process; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.registry; } }
    { fn f(it: &It) { _ = &it.resources; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.zone; } }
});

members!(arsenal_client::types::NodeLoad => {
    { fn f(it: &It) { _ = &it.facts_age_ms; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.share; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::NodeLoss => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Fail { .. } = it {} } }
    { fn f(it: &It) { if let It::Hold { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Reschedule { .. } = it {} } }
});

members!(arsenal_client::types::NodeMeasurements => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.sampling; } }
    { fn f(it: &It) { _ = &it.values; } }
});

members!(arsenal_client::types::NodeSession => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.ended_at; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.started_at; } }
});

members!(arsenal_client::types::NodeStatus => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Down { .. } = it {} } }
    { fn f(it: &It) { if let It::Left { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Partitioned { .. } = it {} } }
    { fn f(it: &It) { if let It::Suspect { .. } = it {} } }
    { fn f(it: &It) { if let It::Up { .. } = it {} } }
});

members!(arsenal_client::types::NodeVerdict => {
    { fn f(it: &It) { _ = &it.age_ms; } }
    { fn f(it: &It) { _ = &it.is_current; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.verdict; } }
    { fn f(it: &It) { _ = &it.voters; } }
    { fn f(it: &It) { _ = &it.voters_version; } }
});

members!(arsenal_client::types::Omission => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.processes; } }
});

members!(arsenal_client::types::OmittedBy => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Depth { .. } = it {} } }
    { fn f(it: &It) { if let It::Limit { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::OperationDetail => {
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.errors; } }
    { fn f(it: &It) { _ = &it.input_schema; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.output_schema; } }
});

members!(arsenal_client::types::OperationErrorCase => {
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::OperationInfo => {
    { fn f(it: &It) { _ = &it.access; } }
    { fn f(it: &It) { _ = &it.aliases; } }
    { fn f(it: &It) { _ = &it.deprecated; } }
    { fn f(it: &It) { _ = &it.internal; } }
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

members!(arsenal_client::types::OperationLimits => {
    { fn f(it: &It) { _ = &it.body_bytes_max; } }
    { fn f(it: &It) { _ = &it.concurrency; } }
    { fn f(it: &It) { _ = &it.rate; } }
});

members!(arsenal_client::types::OperationListQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.include_internal; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.search; } }
    { fn f(it: &It) { _ = &it.tag; } }
    { fn f(it: &It) { _ = &it.version; } }
});

members!(arsenal_client::types::OperationRate => {
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.per_ms; } }
});

members!(arsenal_client::types::Order => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Asc { .. } = it {} } }
    { fn f(it: &It) { if let It::Desc { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::Pair => {
    { fn f(it: &It) { _ = &it.one; } }
    { fn f(it: &It) { _ = &it.one_sees_other; } }
    { fn f(it: &It) { _ = &it.other; } }
    { fn f(it: &It) { _ = &it.other_sees_one; } }
});

members!(arsenal_client::types::Partition => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Any { .. } = it {} } }
    { fn f(it: &It) { if let It::Majority { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::PartitionSide => {
    { fn f(it: &It) { _ = &it.members; } }
});

members!(arsenal_client::types::Partitions => {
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

members!(arsenal_client::types::PathInfo => {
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

members!(arsenal_client::types::Placement => {
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.strategy; } }
});

members!(arsenal_client::types::PlacementStrategy => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Explicit { .. } = it {} } }
    { fn f(it: &It) { if let It::LeastLoaded { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Pack { .. } = it {} } }
    { fn f(it: &It) { if let It::Spread { .. } = it {} } }
    { fn f(it: &It) { if let It::Uniform { .. } = it {} } }
});

members!(arsenal_client::types::PlannedMove => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::Process => {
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
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::ProcessCounters => {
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

members!(arsenal_client::types::ProcessCounts => {
    { fn f(it: &It) { _ = &it.busy_by_type; } }
    { fn f(it: &It) { _ = &it.busy_share; } }
    { fn f(it: &It) { _ = &it.by_type; } }
    { fn f(it: &It) { _ = &it.internal; } }
    { fn f(it: &It) { _ = &it.internal_by_type; } }
    { fn f(it: &It) { _ = &it.started_by_arsenal; } }
    { fn f(it: &It) { _ = &it.total; } }
});

members!(arsenal_client::types::ProcessDetail => {
    { fn f(it: &It) { _ = &it.ancestors; } }
    { fn f(it: &It) { _ = &it.child_pids; } }
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.children_failed; } }
    { fn f(it: &It) { _ = &it.children_omitted; } }
    { fn f(it: &It) { _ = &it.counts; } }
    { fn f(it: &It) { _ = &it.factory; } }
    { fn f(it: &It) { _ = &it.groups; } }
    { fn f(it: &It) { _ = &it.health; } }
    { fn f(it: &It) { _ = &it.instrumented; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.measured_fully; } }
    { fn f(it: &It) { _ = &it.message_schema; } }
    { fn f(it: &It) { _ = &it.message_type; } }
    { fn f(it: &It) { _ = &it.messages; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.protected; } }
    { fn f(it: &It) { _ = &it.ractor_name; } }
    { fn f(it: &It) { _ = &it.rank; } }
    { fn f(it: &It) { _ = &it.registered; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.started_from; } }
    { fn f(it: &It) { _ = &it.state_offered; } }
    { fn f(it: &It) { _ = &it.state_schema; } }
    { fn f(it: &It) { _ = &it.state_type; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
    { fn f(it: &It) { _ = &it.supports_remoting; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::ProcessEnd => {
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.waited_ms; } }
});

members!(arsenal_client::types::ProcessFailure => {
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
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::ProcessFailuresQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::ProcessGroup => {
    { fn f(it: &It) { _ = &it.internal; } }
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.members_total; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_client::types::ProcessKind => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Internal { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Supervisor { .. } = it {} } }
    { fn f(it: &It) { if let It::Worker { .. } = it {} } }
});

members!(arsenal_client::types::ProcessListQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.health; } }
    { fn f(it: &It) { _ = &it.include_internal; } }
    { fn f(it: &It) { _ = &it.instrumented; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.order; } }
    { fn f(it: &It) { _ = &it.sort; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
    { fn f(it: &It) { _ = &it.type_; } }
    { fn f(it: &It) { _ = &it.window_ms; } }
});

members!(arsenal_client::types::ProcessMeasure => {
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.pid; } }
});

members!(arsenal_client::types::ProcessMeasureBody => {
    { fn f(it: &It) { _ = &it.mode; } }
});

members!(arsenal_client::types::ProcessMessageBody => {
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.timeout_ms; } }
});

members!(arsenal_client::types::ProcessPage => {
    { fn f(it: &It) { _ = &it.items; } }
    { fn f(it: &It) { _ = &it.next_cursor; } }
    { fn f(it: &It) { _ = &it.total; } }
    { fn f(it: &It) { _ = &it.totals_by_health; } }
});

members!(arsenal_client::types::ProcessPause => {
    { fn f(it: &It) { _ = &it.handling_for_ms; } }
    { fn f(it: &It) { _ = &it.mailbox_depth; } }
    { fn f(it: &It) { _ = &it.paused; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.until; } }
    { fn f(it: &It) { _ = &it.was_paused; } }
});

members!(arsenal_client::types::ProcessPauseBody => {
    { fn f(it: &It) { _ = &it.duration_ms; } }
});

members!(arsenal_client::types::ProcessRestart => {
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.previous; } }
});

members!(arsenal_client::types::ProcessRestartBody => {
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.timeout_ms; } }
});

members!(arsenal_client::types::ProcessSandbox => {
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_client::types::ProcessStart => {
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_client::types::ProcessStartBody => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.supervisor; } }
});

members!(arsenal_client::types::ProcessState => {
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.state; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::ProcessStateQuery => {
    { fn f(it: &It) { _ = &it.timeout_ms; } }
});

members!(arsenal_client::types::ProcessStatus => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Draining { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
    { fn f(it: &It) { if let It::Starting { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopping { .. } = it {} } }
    { fn f(it: &It) { if let It::Unstarted { .. } = it {} } }
    { fn f(it: &It) { if let It::Upgrading { .. } = it {} } }
});

members!(arsenal_client::types::ProcessStopQuery => {
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.timeout_ms; } }
});

members!(arsenal_client::types::ProcessTraceBody => {
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.follow; } }
    { fn f(it: &It) { _ = &it.max_events; } }
    { fn f(it: &It) { _ = &it.messages; } }
    { fn f(it: &It) { _ = &it.payloads; } }
    { fn f(it: &It) { _ = &it.sampling; } }
});

members!(arsenal_client::types::Quorum => {
    { fn f(it: &It) { _ = &it.expected; } }
    { fn f(it: &It) { _ = &it.live; } }
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.verdict; } }
});

members!(arsenal_client::types::Ran => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::No { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { .. } = it {} } }
    { fn f(it: &It) { if let It::Yes { .. } = it {} } }
});

members!(arsenal_client::types::Rank => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.unit; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_client::types::RankUnit => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Count { .. } = it {} } }
    { fn f(it: &It) { if let It::Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Us { .. } = it {} } }
});

members!(arsenal_client::types::Rates => {
    { fn f(it: &It) { _ = &it.busy_share; } }
    { fn f(it: &It) { _ = &it.handled_per_s; } }
    { fn f(it: &It) { _ = &it.over_ms; } }
    { fn f(it: &It) { _ = &it.sent_per_s; } }
});

members!(arsenal_client::types::Redistribution => {
    { fn f(it: &It) { _ = &it.drained; } }
    { fn f(it: &It) { _ = &it.is_paused; } }
    { fn f(it: &It) { _ = &it.on_join; } }
    { fn f(it: &It) { _ = &it.rebalances; } }
});

members!(arsenal_client::types::Refusals => {
    { fn f(it: &It) { _ = &it.connections; } }
    { fn f(it: &It) { _ = &it.datagrams; } }
});

members!(arsenal_client::types::RefusedConnections => {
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

members!(arsenal_client::types::RegisteredName => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.epoch; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_client::types::RegistryInfo => {
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.names; } }
});

members!(arsenal_client::types::RegistryListQuery => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.prefix; } }
    { fn f(it: &It) { _ = &it.scope; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_client::types::RegistryMember => {
    { fn f(it: &It) { _ = &it.changes_behind; } }
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.names; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::RegistryRegisterBody => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_client::types::RegistrySetValueBody => {
    { fn f(it: &It) { _ = &it.scope; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_client::types::RegistryUnregisterQuery => {
    { fn f(it: &It) { _ = &it.scope; } }
});

members!(arsenal_client::types::Resolution => {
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

members!(arsenal_client::types::Resources => {
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.load_one_minute; } }
    { fn f(it: &It) { _ = &it.memory_bytes; } }
});

members!(arsenal_client::types::RestartPolicy => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Permanent { .. } = it {} } }
    { fn f(it: &It) { if let It::Temporary { .. } = it {} } }
    { fn f(it: &It) { if let It::Transient { .. } = it {} } }
});

members!(arsenal_client::types::RestartRules => {
    { fn f(it: &It) { _ = &it.max_restarts; } }
    { fn f(it: &It) { _ = &it.max_seconds; } }
    { fn f(it: &It) { _ = &it.strategy; } }
});

members!(arsenal_client::types::RestartRulesInput => {
    { fn f(it: &It) { _ = &it.max_restarts; } }
    { fn f(it: &It) { _ = &it.max_seconds; } }
    { fn f(it: &It) { _ = &it.strategy; } }
});

members!(arsenal_client::types::RestartStrategy => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Never { .. } = it {} } }
    { fn f(it: &It) { if let It::OneForAll { .. } = it {} } }
    { fn f(it: &It) { if let It::OneForOne { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::RestForOne { .. } = it {} } }
});

members!(arsenal_client::types::Restored => {
    { fn f(it: &It) { _ = &it.kept; } }
    { fn f(it: &It) { _ = &it.written; } }
});

members!(arsenal_client::types::Role => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Observer { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Voter { .. } = it {} } }
});

members!(arsenal_client::types::RunReport => {
    { fn f(it: &It) { _ = &it.baseline; } }
    { fn f(it: &It) { _ = &it.errors; } }
    { fn f(it: &It) { _ = &it.failed; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.has_no_reply; } }
    { fn f(it: &It) { _ = &it.longest_ms; } }
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.p50_ms; } }
    { fn f(it: &It) { _ = &it.p90_ms; } }
    { fn f(it: &It) { _ = &it.p99_ms; } }
    { fn f(it: &It) { _ = &it.process_failures; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.ran_ms; } }
    { fn f(it: &It) { _ = &it.replied; } }
    { fn f(it: &It) { _ = &it.replies_per_second; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.runs; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.sent; } }
    { fn f(it: &It) { _ = &it.skipped; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_client::types::RunState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Done { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
});

members!(arsenal_client::types::SamplingRate => {
    { fn f(it: &It) { _ = &it.every_ms; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_client::types::SamplingReason => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Calm { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Trouble { .. } = it {} } }
    { fn f(it: &It) { if let It::Watched { .. } = it {} } }
});

members!(arsenal_client::types::Sandbox => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.created_at; } }
    { fn f(it: &It) { _ = &it.created_by; } }
    { fn f(it: &It) { _ = &it.expires_at; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.isolation; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node_labels; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.on_node_loss; } }
    { fn f(it: &It) { _ = &it.owner; } }
    { fn f(it: &It) { _ = &it.placement_strategy; } }
    { fn f(it: &It) { _ = &it.previous_program; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.shares; } }
    { fn f(it: &It) { _ = &it.state; } }
    { fn f(it: &It) { _ = &it.time_to_live_s; } }
    { fn f(it: &It) { _ = &it.was_reloaded; } }
});

members!(arsenal_client::types::SandboxCloneBody => {
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_client::types::SandboxCreateBody => {
    { fn f(it: &It) { _ = &it.best_effort; } }
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.isolation; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node_labels; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.on_node_loss; } }
    { fn f(it: &It) { _ = &it.placement_strategy; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.time_to_live_s; } }
});

members!(arsenal_client::types::SandboxDefinition => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.isolation; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node_labels; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.on_node_loss; } }
    { fn f(it: &It) { _ = &it.placement_strategy; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.time_to_live_s; } }
});

members!(arsenal_client::types::SandboxDeleted => {
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.pending; } }
    { fn f(it: &It) { _ = &it.reasons; } }
    { fn f(it: &It) { _ = &it.stopped; } }
});

members!(arsenal_client::types::SandboxEventsQuery => {
    { fn f(it: &It) { _ = &it.replay; } }
});

members!(arsenal_client::types::SandboxExtendBody => {
    { fn f(it: &It) { _ = &it.forever; } }
    { fn f(it: &It) { _ = &it.time_to_live_s; } }
});

members!(arsenal_client::types::SandboxFaultBody => {
    { fn f(it: &It) { _ = &it.between; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.delay_ms; } }
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.percent; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::SandboxFaultKind => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
    { fn f(it: &It) { if let It::Delay { .. } = it {} } }
    { fn f(it: &It) { if let It::Drop { .. } = it {} } }
    { fn f(it: &It) { if let It::Kill { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::SandboxFaultResult => {
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_client::types::SandboxLimits => {
    { fn f(it: &It) { _ = &it.actors; } }
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.mailbox; } }
    { fn f(it: &It) { _ = &it.memory_mib; } }
    { fn f(it: &It) { _ = &it.messages_per_second; } }
});

members!(arsenal_client::types::SandboxLimitsInput => {
    { fn f(it: &It) { _ = &it.actors; } }
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.mailbox; } }
    { fn f(it: &It) { _ = &it.memory_mib; } }
    { fn f(it: &It) { _ = &it.messages_per_second; } }
});

members!(arsenal_client::types::SandboxListQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.label; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_client::types::SandboxLoadBody => {
    { fn f(it: &It) { _ = &it.duration_s; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.rate; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.timeout_ms; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::SandboxMigrateBody => {
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::SandboxProgram => {
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.sha256; } }
});

members!(arsenal_client::types::SandboxProgramInput => {
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.sha256; } }
});

members!(arsenal_client::types::SandboxReloadBody => {
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.rollback; } }
});

members!(arsenal_client::types::SandboxReportQuery => {
    { fn f(it: &It) { _ = &it.baseline; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.wait_ms; } }
});

members!(arsenal_client::types::SandboxRestartBody => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.only; } }
});

members!(arsenal_client::types::SandboxScaleBody => {
    { fn f(it: &It) { _ = &it.child; } }
    { fn f(it: &It) { _ = &it.count; } }
});

members!(arsenal_client::types::SandboxState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Degraded { .. } = it {} } }
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
});

members!(arsenal_client::types::SeenNode => {
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::Series => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Actors { .. } = it {} } }
    { fn f(it: &It) { if let It::CpuPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskFreeBytes { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::FailuresPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::FramesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::GossipNodes { .. } = it {} } }
    { fn f(it: &It) { if let It::HandlerP99Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::Load { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxMessages { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryBytes { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::MessagesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::OpenFiles { .. } = it {} } }
    { fn f(it: &It) { if let It::OpenFilesPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationErrorsPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationP99Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationsPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ReceivedBytesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::RestartsPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::RoundTripMs { .. } = it {} } }
    { fn f(it: &It) { if let It::RuntimeBusyPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::RuntimeDelayMs { .. } = it {} } }
    { fn f(it: &It) { if let It::RuntimeQueue { .. } = it {} } }
    { fn f(it: &It) { if let It::SentBytesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::Threads { .. } = it {} } }
});

members!(arsenal_client::types::SeriesHistory => {
    { fn f(it: &It) { _ = &it.all; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.unit; } }
});

members!(arsenal_client::types::SessionEnd => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Events { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessEnded { .. } = it {} } }
    { fn f(it: &It) { if let It::Request { .. } = it {} } }
    { fn f(it: &It) { if let It::Time { .. } = it {} } }
});

members!(arsenal_client::types::Share => {
    { fn f(it: &It) { _ = &it.failed; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.plan; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.report; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_client::types::ShareReport => {
    { fn f(it: &It) { _ = &it.actors; } }
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.done; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.gave_up; } }
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.memory_bytes; } }
    { fn f(it: &It) { _ = &it.not_paused; } }
    { fn f(it: &It) { _ = &it.program_error; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.running; } }
    { fn f(it: &It) { _ = &it.runs_on; } }
    { fn f(it: &It) { _ = &it.waiting_messages; } }
    { fn f(it: &It) { _ = &it.wanted; } }
});

members!(arsenal_client::types::ShareState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Lost { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Started { .. } = it {} } }
    { fn f(it: &It) { if let It::Unreachable { .. } = it {} } }
});

members!(arsenal_client::types::Sight => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Sees { .. } = it {} } }
    { fn f(it: &It) { if let It::Silent { .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { .. } = it {} } }
});

members!(arsenal_client::types::Silence => {
    { fn f(it: &It) { _ = &it.alert; } }
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.until_ms; } }
});

members!(arsenal_client::types::SilenceCreateBody => {
    { fn f(it: &It) { _ = &it.alert; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.minutes; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_client::types::SimulatedLinks => {
    { fn f(it: &It) { _ = &it.links; } }
});

members!(arsenal_client::types::SimulatedNode => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_client::types::SimulatedState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Frozen { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
});

members!(arsenal_client::types::SimulationCreateBody => {
    { fn f(it: &It) { _ = &it.node_count; } }
    { fn f(it: &It) { _ = &it.seed; } }
});

members!(arsenal_client::types::SimulationCreatePartitionBody => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.groups; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_client::types::SimulationReport => {
    { fn f(it: &It) { _ = &it.entry; } }
    { fn f(it: &It) { _ = &it.has_simulation; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.simulation; } }
});

members!(arsenal_client::types::SimulationSetLinksBody => {
    { fn f(it: &It) { _ = &it.between; } }
    { fn f(it: &It) { _ = &it.delay_ms; } }
    { fn f(it: &It) { _ = &it.duplication; } }
    { fn f(it: &It) { _ = &it.jitter_ms; } }
    { fn f(it: &It) { _ = &it.loss; } }
    { fn f(it: &It) { _ = &it.reordering; } }
});

members!(arsenal_client::types::SimulationSetSpeedBody => {
    { fn f(it: &It) { _ = &it.speed; } }
});

members!(arsenal_client::types::SimulationStatus => {
    { fn f(it: &It) { _ = &it.age_ms; } }
    { fn f(it: &It) { _ = &it.clock; } }
    { fn f(it: &It) { _ = &it.links; } }
    { fn f(it: &It) { _ = &it.made_at; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.seed; } }
});

members!(arsenal_client::types::SimulationStepClockBody => {
    { fn f(it: &It) { _ = &it.milliseconds; } }
});

members!(arsenal_client::types::SortKey => {
    { fn f() { _ = <It>::as_str; } }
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
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Restarts { .. } = it {} } }
    { fn f(it: &It) { if let It::Sent { .. } = it {} } }
});

members!(arsenal_client::types::StartedFrom => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
});

members!(arsenal_client::types::Stepped => {
    { fn f(it: &It) { _ = &it.clock; } }
    { fn f(it: &It) { _ = &it.passed_ms; } }
});

members!(arsenal_client::types::SupervisedProcess => {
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
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::SupervisionTrees => {
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.roots; } }
    { fn f(it: &It) { _ = &it.shown; } }
});

members!(arsenal_client::types::SupervisorListChildrenQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.not_running; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_client::types::SupervisorListQuery => {
    { fn f(it: &It) { _ = &it.cursor; } }
    { fn f(it: &It) { _ = &it.include_internal; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.order; } }
    { fn f(it: &It) { _ = &it.sort; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::SupervisorMoveChildBody => {
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::SupervisorRestoreBody => {
    { fn f(it: &It) { _ = &it.records; } }
    { fn f(it: &It) { _ = &it.replace; } }
});

members!(arsenal_client::types::SupervisorResumeBody => {
    { fn f(it: &It) { _ = &it.on_join; } }
});

members!(arsenal_client::types::SupervisorStartChildBody => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.max_restarts; } }
    { fn f(it: &It) { _ = &it.max_seconds; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.placement; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.shutdown_ms; } }
});

members!(arsenal_client::types::SupervisorState => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.redistribution; } }
    { fn f(it: &It) { _ = &it.revision; } }
    { fn f(it: &It) { _ = &it.running; } }
});

members!(arsenal_client::types::SupervisorTreesQuery => {
    { fn f(it: &It) { _ = &it.depth; } }
    { fn f(it: &It) { _ = &it.failing; } }
    { fn f(it: &It) { _ = &it.limit; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.root; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::SupervisorWhatIfQuery => {
    { fn f(it: &It) { _ = &it.without; } }
});

members!(arsenal_client::types::ThresholdName => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::AlertAfterS { .. } = it {} } }
    { fn f(it: &It) { if let It::AlertEndsAfterS { .. } = it {} } }
    { fn f(it: &It) { if let It::ClockSkewMs { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::FailuresInARow { .. } = it {} } }
    { fn f(it: &It) { if let It::HandlingMs { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxDepth { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OldestMessageMs { .. } = it {} } }
    { fn f(it: &It) { if let It::OpenFilesPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationErrorsPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationSlowPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::ThresholdRow => {
    { fn f(it: &It) { _ = &it.critical; } }
    { fn f(it: &It) { _ = &it.default_critical; } }
    { fn f(it: &It) { _ = &it.default_warning; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_changed; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.warning; } }
});

members!(arsenal_client::types::ThresholdSetBody => {
    { fn f(it: &It) { _ = &it.critical; } }
    { fn f(it: &It) { _ = &it.warning; } }
});

members!(arsenal_client::types::Tool => {
    { fn f(it: &It) { _ = &it.health; } }
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.last_error_at; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.needs; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_client::types::ToolListQuery => {
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::ToolRestartQuery => {
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::ToolShowQuery => {
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_client::types::ToolState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Restarting { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
    { fn f(it: &It) { if let It::Starting { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopping { .. } = it {} } }
});

members!(arsenal_client::types::TopBy => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Busy { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxDepth { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::Topology => {
    { fn f(it: &It) { _ = &it.connections; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.partitions; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
});

members!(arsenal_client::types::TraceCreateBody => {
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.max_events; } }
    { fn f(it: &It) { _ = &it.messages; } }
    { fn f(it: &It) { _ = &it.payloads; } }
    { fn f(it: &It) { _ = &it.sampling; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::TraceEvent => {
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
    { fn f(it: &It) { _ = &it.type_; } }
    { fn f(it: &It) { _ = &it.waited_us; } }
});

members!(arsenal_client::types::TraceEvents => {
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_client::types::TraceExport => {
    { fn f(it: &It) { _ = &it.display_time_unit; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.metadata; } }
    { fn f(it: &It) { _ = &it.omitted; } }
    { fn f(it: &It) { _ = &it.session; } }
    { fn f(it: &It) { _ = &it.trace_events; } }
});

members!(arsenal_client::types::TraceExportQuery => {
    { fn f(it: &It) { _ = &it.format; } }
    { fn f(it: &It) { _ = &it.limit; } }
});

members!(arsenal_client::types::TraceFormat => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Chrome { .. } = it {} } }
    { fn f(it: &It) { if let It::Json { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
});

members!(arsenal_client::types::TraceInspectQuery => {
    { fn f(it: &It) { _ = &it.limit; } }
});

members!(arsenal_client::types::TraceKind => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Handled { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Received { .. } = it {} } }
    { fn f(it: &It) { if let It::Replied { .. } = it {} } }
    { fn f(it: &It) { if let It::Sent { .. } = it {} } }
    { fn f(it: &It) { if let It::Spawned { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
});

members!(arsenal_client::types::TraceOnNodes => {
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_client::types::TraceSession => {
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.events; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.is_running; } }
    { fn f(it: &It) { _ = &it.max_events; } }
    { fn f(it: &It) { _ = &it.messages; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.on; } }
    { fn f(it: &It) { _ = &it.payloads; } }
    { fn f(it: &It) { _ = &it.sampling; } }
});

members!(arsenal_client::types::Traced => {
    { fn f(it: &It) { _ = &it.process; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::TracedProcess => {
    { fn f(it: &It) { _ = &it.follow; } }
    { fn f(it: &It) { _ = &it.pid; } }
});

members!(arsenal_client::types::Trouble => {
    { fn f(it: &It) { _ = &it.cut_between; } }
    { fn f(it: &It) { _ = &it.not_cut; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_client::types::TypeSpread => {
    { fn f(it: &It) { _ = &it.busy; } }
    { fn f(it: &It) { _ = &it.busy_skew; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.skew; } }
    { fn f(it: &It) { _ = &it.total; } }
    { fn f(it: &It) { _ = &it.type_; } }
});

members!(arsenal_client::types::Unit => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Bytes { .. } = it {} } }
    { fn f(it: &It) { if let It::BytesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::Count { .. } = it {} } }
    { fn f(it: &It) { if let It::Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::PerS { .. } = it {} } }
    { fn f(it: &It) { if let It::Percent { .. } = it {} } }
});

members!(arsenal_client::types::Unreached => {
    { fn f(it: &It) { _ = &it.is_dialled; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_client::types::Verdict => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Forming { .. } = it {} } }
    { fn f(it: &It) { if let It::Majority { .. } = it {} } }
    { fn f(it: &It) { if let It::Minority { .. } = it {} } }
    { fn f(it: &It) { if let It::Other { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Solo { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::Unstable { .. } = it {} } }
    { fn f(it: &It) { if let It::Whole { .. } = it {} } }
});

members!(arsenal_client::types::VoterList => {
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_cluster::WallClock => {
    { fn f() { _ = <It>::compare; } }
    { fn f() { _ = <It>::micros_at; } }
    { fn f() { _ = <It>::millis; } }
    { fn f() { _ = <It>::millis_at; } }
    { fn f() { _ = <It>::of_machine; } }
});

members!(arsenal_cluster::activity::Activity => {
    { fn f() { _ = <It>::log; } }
});

members!(arsenal_cluster::activity::EventQuery => {
    { fn f(it: &It) { _ = &it.filter; } }
    { fn f(it: &It) { _ = &it.last; } }
    { fn f(it: &It) { _ = &it.replay; } }
});

members!(arsenal_cluster::alerts::Acknowledgement => {
    { fn f(it: &It) { _ = &it.at_ms; } }
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.note; } }
});

members!(arsenal_cluster::alerts::Alert => {
    { fn f(it: &It) { _ = &it.acknowledged; } }
    { fn f(it: &It) { _ = &it.changed_at_ms; } }
    { fn f(it: &It) { _ = &it.concerned; } }
    { fn f(it: &It) { _ = &it.ended_at_ms; } }
    { fn f(it: &It) { _ = &it.finding; } }
    { fn f(it: &It) { _ = &it.fired_at_ms; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.is_firing; } }
    { fn f(it: &It) { _ = &it.notified_at_ms; } }
    { fn f(it: &It) { _ = &it.raised_by; } }
    { fn f(it: &It) { _ = &it.silenced_by; } }
    { fn f(it: &It) { _ = &it.since; } }
});

members!(arsenal_cluster::alerts::Silence => {
    { fn f() { _ = <It>::covers; } }
    { fn f(it: &It) { _ = &it.alert; } }
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.until_ms; } }
});

members!(arsenal_cluster::blueprint_catalogue::BlueprintCatalogue => {
    { fn f() { _ = <It>::unknown; } }
    { fn f() { _ = <It>::without; } }
});

members!(arsenal_cluster::component::Component => {
    { fn f<Own: It>() { _ = <Own as It>::health; } }
    { fn f<Own: It>() { _ = <Own as It>::is_urgent; } }
    { fn f<Own: It>() { _ = <Own as It>::name; } }
    { fn f<Own: It>() { _ = <Own as It>::needs; } }
    { fn f<Own: It>() { _ = <Own as It>::restarts; } }
    { fn f<Own: It>() { _ = <Own as It>::run; } }
    { fn f<Own: It>() { _ = <Own as It>::start; } }
    { fn f<Own: It>() { _ = <Own as It>::stop; } }
});

members!(arsenal_cluster::component::ComponentExt => {
    { fn f<C: arsenal_cluster::component::Component, Own: It>() { _ = <Own as It>::component::<C>; } }
});

members!(arsenal_cluster::component::ComponentNode => {
    { fn f() { _ = <It>::context; } }
    { fn f() { _ = <It>::mode; } }
    { fn f() { _ = <It>::runtime; } }
});

members!(arsenal_cluster::component::ComponentRef => {
    { fn f<C: arsenal_cluster::component::Component, T, E: std::convert::Into<arsenal_cluster::component::ComponentError>>(a1: impl std::future::Future<Output = std::result::Result<T, E>>) { _ = <It<C>>::answer::<T, E>(any(), a1); } }
});

members!(arsenal_cluster::component::ComponentState => {
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Restarting { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
    { fn f(it: &It) { if let It::Starting { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopped { .. } = it {} } }
    { fn f(it: &It) { if let It::Stopping { .. } = it {} } }
});

members!(arsenal_cluster::component::ComponentStatus => {
    { fn f(it: &It) { _ = &it.health; } }
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.last_error_at; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.needs; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_cluster::component::Components => {
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::list; } }
    { fn f() { _ = <It>::restart; } }
    { fn f() { _ = <It>::unregister; } }
    { fn f<C: arsenal_cluster::component::Component>() { _ = <It>::register::<C>; } }
});

members!(arsenal_cluster::component::NeedError => {
    { fn f(it: &It) { if let It::Circle { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Duplicate { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Missing { component: _, needs: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Name { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NotRunning { component: _, needs: _, .. } = it {} } }
});

members!(arsenal_cluster::component::RegisterError => {
    { fn f(it: &It) { if let It::Need { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoNode { .. } = it {} } }
    { fn f(it: &It) { if let It::Start { component: _, error: _, .. } = it {} } }
    { fn f(it: &It) { if let It::TooMany { .. } = it {} } }
});

members!(arsenal_cluster::component::Restarts => {
    { fn f(it: &It) { _ = &it.at_most_after; } }
    { fn f(it: &It) { _ = &it.first_after; } }
    { fn f(it: &It) { _ = &it.in_a_row; } }
});

members!(arsenal_cluster::connections::Wires, arsenal_cluster::membership::connections::Wires, arsenal_membership::connections::Wires => {
    { fn f<'a>(it: &It) { _ = &it.attempts; } }
    { fn f<'a>(it: &It) { _ = &it.late_refused; } }
    { fn f<'a>(it: &It) { _ = &it.malformed; } }
    { fn f<'a>(it: &It) { _ = &it.me; } }
    { fn f<'a>(it: &It) { _ = &it.others; } }
    { fn f<'a>(it: &It) { _ = &it.peers; } }
    { fn f<'a>(it: &It) { _ = &it.refused; } }
});

members!(arsenal_cluster::directory::Directory, arsenal_directory::Directory => {
    { fn f() { _ = <It>::agreement; } }
    { fn f() { _ = <It>::answer; } }
    { fn f() { _ = <It>::begin_to_leave; } }
    { fn f() { _ = <It>::names; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::run; } }
    { fn f() { _ = <It>::told; } }
});

members!(arsenal_cluster::directory::Host, arsenal_directory::Host => {
    { fn f<Own: It>() { _ = <Own as It>::call; } }
    { fn f<Own: It>() { _ = <Own as It>::changes; } }
    { fn f<Own: It>() { _ = <Own as It>::lost_name; } }
    { fn f<Own: It>() { _ = <Own as It>::peer; } }
    { fn f<Own: It>() { _ = <Own as It>::peers; } }
    { fn f<Own: It>() { _ = <Own as It>::voter_cards; } }
    { fn f<Own: It>() { _ = <Own as It>::voters; } }
});

members!(arsenal_cluster::directory::Scope, arsenal_directory::Scope => {
    { fn f() { _ = <It>::as_str; } }
});

members!(arsenal_cluster::directory::Told, arsenal_directory::Told => {
    { fn f() { _ = <It>::read; } }
    { fn f() { _ = <It>::to_text; } }
    { fn f(it: &It) { _ = &it.is_leaving; } }
    { fn f(it: &It) { _ = &it.names; } }
    { fn f(it: &It) { _ = &it.voter; } }
});

members!(arsenal_cluster::directory::VoterList, arsenal_directory::VoterList => {
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.version; } }
});

members!(arsenal_cluster::directory::agreement::Agreed, arsenal_directory::agreement::Agreed => {
    { fn f() { _ = <It>::all_records; } }
    { fn f() { _ = <It>::apply; } }
    { fn f() { _ = <It>::names; } }
    { fn f() { _ = <It>::owned_by; } }
    { fn f() { _ = <It>::owner; } }
    { fn f() { _ = <It>::record; } }
    { fn f() { _ = <It>::records; } }
    { fn f() { _ = <It>::session; } }
    { fn f() { _ = <It>::sessions; } }
});

members!(arsenal_cluster::directory::agreement::Agreement, arsenal_directory::agreement::Agreement => {
    { fn f() { _ = <It>::card; } }
    { fn f() { _ = <It>::decide; } }
    { fn f() { _ = <It>::is_current; } }
    { fn f() { _ = <It>::is_stuck; } }
    { fn f() { _ = <It>::leads; } }
    { fn f() { _ = <It>::leave; } }
    { fn f() { _ = <It>::may_act; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::revision; } }
    { fn f() { _ = <It>::run; } }
    { fn f() { _ = <It>::session; } }
    { fn f() { _ = <It>::sessions; } }
    { fn f() { _ = <It>::since; } }
    { fn f() { _ = <It>::start; } }
    { fn f() { _ = <It>::subscribe; } }
    { fn f<T>(a1: impl std::ops::FnOnce(&arsenal_directory::agreement::Agreed) -> T) { _ = <It>::look::<T>(any(), a1); } }
});

members!(arsenal_cluster::directory::agreement::Answer, arsenal_directory::agreement::Answer => {
    { fn f(it: &It) { if let It::Done { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoSession { .. } = it {} } }
    { fn f(it: &It) { if let It::Nothing { .. } = it {} } }
    { fn f(it: &It) { if let It::Outdated { .. } = it {} } }
    { fn f(it: &It) { if let It::Taken { session: _, epoch: _, .. } = it {} } }
});

members!(arsenal_cluster::directory::agreement::Command, arsenal_directory::agreement::Command => {
    { fn f(it: &It) { if let It::Claim { scope: _, name: _, session: _, .. } = it {} } }
    { fn f(it: &It) { if let It::End { session: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Enter { node: _, generation: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Move { scope: _, name: _, epoch: _, to: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Put { key: _, value: _, expected: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Release { scope: _, name: _, epoch: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Remove { key: _, expected: _, .. } = it {} } }
});

members!(arsenal_cluster::directory::agreement::Expected, arsenal_directory::agreement::Expected => {
    { fn f(it: &It) { if let It::Anything { .. } = it {} } }
    { fn f(it: &It) { if let It::Nothing { .. } = it {} } }
    { fn f(it: &It) { if let It::Revision { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::directory::agreement::Owner, arsenal_directory::agreement::Owner => {
    { fn f(it: &It) { _ = &it.epoch; } }
    { fn f(it: &It) { _ = &it.session; } }
});

members!(arsenal_cluster::directory::agreement::Record, arsenal_directory::agreement::Record => {
    { fn f(it: &It) { _ = &it.revision; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_cluster::directory::agreement::RecordKey, arsenal_directory::agreement::RecordKey => {
    { fn f() { _ = <It>::new; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_cluster::directory::agreement::SessionNode, arsenal_directory::agreement::SessionNode => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_cluster::directory::agreement::SimulatedDisk, arsenal_directory::agreement::SimulatedDisk => {
    { fn f() { _ = <It>::lose; } }
});

members!(arsenal_cluster::directory::agreement::Storage, arsenal_directory::agreement::Storage => {
    { fn f(it: &It) { if let It::Folder { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Memory { .. } = it {} } }
    { fn f(it: &It) { if let It::Simulated { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::directory::agreement::Undecided, arsenal_directory::agreement::Undecided => {
    { fn f(it: &It) { _ = &it.ran; } }
    { fn f(it: &It) { _ = &it.why; } }
});

members!(arsenal_cluster::directory::agreement::VoterCard, arsenal_directory::agreement::VoterCard => {
    { fn f(it: &It) { _ = &it.begun_by; } }
    { fn f(it: &It) { _ = &it.era; } }
    { fn f(it: &It) { _ = &it.is_blank; } }
    { fn f(it: &It) { _ = &it.is_led; } }
    { fn f(it: &It) { _ = &it.last_entry; } }
    { fn f(it: &It) { _ = &it.led_by; } }
    { fn f(it: &It) { _ = &it.revision; } }
    { fn f(it: &It) { _ = &it.store; } }
});

members!(arsenal_cluster::directory::agreement::VoterId, arsenal_directory::agreement::VoterId => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.store; } }
});

members!(arsenal_cluster::directory::names::Change, arsenal_directory::names::Change => {
    { fn f(it: &It) { if let It::Removed { 0: _, 1: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Set { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::directory::names::Digest, arsenal_directory::names::Digest => {
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.hash; } }
    { fn f(it: &It) { _ = &it.sequence; } }
});

members!(arsenal_cluster::directory::names::LostName, arsenal_directory::names::LostName => {
    { fn f(it: &It) { _ = &it.kept; } }
    { fn f(it: &It) { _ = &it.lost; } }
});

members!(arsenal_cluster::directory::names::NameClass, arsenal_directory::names::NameClass => {
    { fn f(it: &It) { if let It::Eventual { .. } = it {} } }
    { fn f(it: &It) { if let It::Local { .. } = it {} } }
    { fn f(it: &It) { if let It::Strict { .. } = it {} } }
});

members!(arsenal_cluster::directory::names::NameEntry, arsenal_directory::names::NameEntry => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.process; } }
    { fn f(it: &It) { _ = &it.scope; } }
    { fn f(it: &It) { _ = &it.stamp; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_cluster::directory::names::NameEvent, arsenal_directory::names::NameEvent => {
    { fn f(it: &It) { if let It::Conflict { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Joined { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Left { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Missed { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::directory::names::NameEvents, arsenal_directory::names::NameEvents => {
    { fn f() { _ = <It>::next; } }
});

members!(arsenal_cluster::directory::names::NameRefused, arsenal_directory::names::NameRefused => {
    { fn f(it: &It) { if let It::Taken { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::TooMany { .. } = it {} } }
    { fn f(it: &It) { if let It::ValueTooLong { .. } = it {} } }
});

members!(arsenal_cluster::directory::names::Names, arsenal_directory::names::Names => {
    { fn f() { _ = <It>::count; } }
    { fn f() { _ = <It>::count_by_node; } }
    { fn f() { _ = <It>::digest; } }
    { fn f() { _ = <It>::digest_of; } }
    { fn f() { _ = <It>::find; } }
    { fn f() { _ = <It>::first; } }
    { fn f() { _ = <It>::give_up; } }
    { fn f() { _ = <It>::hidden_holder; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::of_process; } }
    { fn f() { _ = <It>::own_entry; } }
    { fn f() { _ = <It>::process_ended; } }
    { fn f() { _ = <It>::receive; } }
    { fn f() { _ = <It>::register; } }
    { fn f() { _ = <It>::scopes; } }
    { fn f() { _ = <It>::set_value; } }
    { fn f() { _ = <It>::subscribe; } }
    { fn f() { _ = <It>::unregister; } }
    { fn f(a1: impl std::ops::Fn(&arsenal_network::PeerId) -> std::option::Option<bool>) { _ = <It>::see(any(), a1); } }
    { fn f(a3: impl std::ops::Fn(&arsenal_directory::names::NameEntry) -> bool) { _ = <It>::list(any(), any(), any(), a3); } }
    { fn f(a3: impl std::ops::Fn(&arsenal_directory::names::NameEntry) -> bool) { _ = <It>::list_own(any(), any(), any(), a3); } }
    { fn f(a3: impl std::ops::FnOnce(std::option::Option<&str>) -> std::option::Option<std::boxed::Box<str>>) { _ = <It>::update_value(any(), any(), any(), a3); } }
});

members!(arsenal_cluster::directory::names::NamesUpdate, arsenal_directory::names::NamesUpdate => {
    { fn f(it: &It) { if let It::All { part: _, rows: _, last: _, newest: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Changes { after: _, changes: _, newest: _, .. } = it {} } }
});

members!(arsenal_cluster::directory::names::NewName, arsenal_directory::names::NewName => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.local; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
    { fn f(it: &It) { _ = &it.stamp; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_cluster::directory::names::Part, arsenal_directory::names::Part => {
    { fn f() { _ = <It<'_>>::ALL; } }
    { fn f<'a>(it: &It) { _ = &it.after; } }
    { fn f<'a>(it: &It) { _ = &it.limit; } }
    { fn f<'a>(it: &It) { _ = &it.prefix; } }
});

members!(arsenal_cluster::directory::names::Row, arsenal_directory::names::Row => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.local; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
    { fn f(it: &It) { _ = &it.stamp; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_cluster::discovery::SeedFile => {
    { fn f() { _ = <It>::name_servers; } }
});

members!(arsenal_cluster::endpoint::Endpoint => {
    { fn f() { _ = <It>::call_with; } }
    { fn f() { _ = <It>::clock; } }
    { fn f() { _ = <It>::frames_sent; } }
    { fn f() { _ = <It>::start_apart; } }
    { fn f() { _ = <It>::wire_version; } }
});

members!(arsenal_cluster::endpoint::Handler => {
    { fn f<Own: It>() { _ = <Own as It>::urgent; } }
});

members!(arsenal_cluster::endpoint::Priority, arsenal_cluster::network::endpoint::Priority, arsenal_network::endpoint::Priority => {
    { fn f(it: &It) { if let It::Urgent { .. } = it {} } }
    { fn f(it: &It) { if let It::Usual { .. } = it {} } }
});

members!(arsenal_cluster::faults::Fault => {
    { fn f(it: &It) { _ = &it.begins_at; } }
    { fn f(it: &It) { _ = &it.between; } }
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.ends_at; } }
    { fn f(it: &It) { _ = &it.ends_in_ms; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.said_by; } }
});

members!(arsenal_cluster::faults::FaultKind => {
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
});

members!(arsenal_cluster::faults::Faults => {
    { fn f(it: &It) { _ = &it.allowed_on; } }
    { fn f(it: &It) { _ = &it.faults; } }
});

members!(arsenal_cluster::faults::HealedLinks => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.unreached; } }
});

members!(arsenal_cluster::faults::NodeFaults => {
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.is_allowed; } }
});

members!(arsenal_cluster::findings::ClusterFacts => {
    { fn f(it: &It) { _ = &it.asked_between_ms; } }
    { fn f(it: &It) { _ = &it.clock_skew_ms; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.has_no_leader; } }
    { fn f(it: &It) { _ = &it.missing_children; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.partitions; } }
    { fn f(it: &It) { _ = &it.shares; } }
});

members!(arsenal_cluster::findings::ClusterHealth => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.reasons; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::findings::Finding => {
    { fn f(it: &It) { _ = &it.actor_type; } }
    { fn f(it: &It) { _ = &it.advice; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.detector; } }
    { fn f(it: &It) { _ = &it.evidence; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.level; } }
    { fn f(it: &It) { _ = &it.meaning; } }
    { fn f(it: &It) { _ = &it.measure; } }
    { fn f(it: &It) { _ = &it.next; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.numbers; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_cluster::findings::FindingCode => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Anomaly { .. } = it {} } }
    { fn f(it: &It) { if let It::ChildMisplaced { .. } = it {} } }
    { fn f(it: &It) { if let It::ChildMissing { .. } = it {} } }
    { fn f(it: &It) { if let It::ClockSkew { .. } = it {} } }
    { fn f(it: &It) { if let It::CrashLoop { .. } = it {} } }
    { fn f(it: &It) { if let It::Custom { .. } = it {} } }
    { fn f(it: &It) { if let It::Deadlock { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskShort { .. } = it {} } }
    { fn f(it: &It) { if let It::FailingTree { .. } = it {} } }
    { fn f(it: &It) { if let It::Failures { .. } = it {} } }
    { fn f(it: &It) { if let It::FilesShort { .. } = it {} } }
    { fn f(it: &It) { if let It::GossipFailing { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxGrowth { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryShort { .. } = it {} } }
    { fn f(it: &It) { if let It::Minority { .. } = it {} } }
    { fn f(it: &It) { if let It::NamesInConflict { .. } = it {} } }
    { fn f(it: &It) { if let It::NoLeader { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeCutOff { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeDiffers { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeDown { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeSilent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationFailing { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationSlow { .. } = it {} } }
    { fn f(it: &It) { if let It::Partition { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessUnwell { .. } = it {} } }
    { fn f(it: &It) { if let It::RestartsShort { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxLost { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxOrphaned { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::StoreFailing { .. } = it {} } }
    { fn f(it: &It) { if let It::StuckHandler { .. } = it {} } }
    { fn f(it: &It) { if let It::ToolFailed { .. } = it {} } }
    { fn f(it: &It) { if let It::VersionSkew { .. } = it {} } }
    { fn f(it: &It) { if let It::VoterMissing { .. } = it {} } }
});

members!(arsenal_cluster::findings::FindingLevel => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Critical { .. } = it {} } }
    { fn f(it: &It) { if let It::Warning { .. } = it {} } }
});

members!(arsenal_cluster::findings::Findings => {
    { fn f() { _ = <It>::of_node; } }
    { fn f(a1: impl std::iter::IntoIterator<Item = arsenal_core::prelude::NodeName>) { _ = <It>::health(any(), a1); } }
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.findings; } }
    { fn f(it: &It) { _ = &it.looked_at; } }
});

members!(arsenal_cluster::findings::HealthReason => {
    { fn f(it: &It) { _ = &it.finding; } }
    { fn f(it: &It) { _ = &it.level; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_cluster::findings::HealthVerdict => {
    { fn f(it: &It) { if let It::Critical { .. } = it {} } }
    { fn f(it: &It) { if let It::Degraded { .. } = it {} } }
    { fn f(it: &It) { if let It::Healthy { .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { .. } = it {} } }
    { fn f(it: &It) { if let It::Warning { .. } = it {} } }
});

members!(arsenal_cluster::findings::LookedAt => {
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.sandboxes; } }
    { fn f(it: &It) { _ = &it.unlisted; } }
});

members!(arsenal_cluster::findings::LostShare => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_cluster::findings::NextOperation => {
    { fn f(it: &It) { _ = &it.body; } }
    { fn f(it: &It) { _ = &it.label; } }
    { fn f(it: &It) { _ = &it.method; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.path; } }
});

members!(arsenal_cluster::findings::NodeShare => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.clock_ms; } }
    { fn f(it: &It) { _ = &it.disk_error; } }
    { fn f(it: &It) { _ = &it.failed_tools; } }
    { fn f(it: &It) { _ = &it.lost; } }
    { fn f(it: &It) { _ = &it.measured; } }
    { fn f(it: &It) { _ = &it.nameless; } }
    { fn f(it: &It) { _ = &it.orphans; } }
    { fn f(it: &It) { _ = &it.own; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.sandboxes; } }
    { fn f(it: &It) { _ = &it.unheard; } }
});

members!(arsenal_cluster::findings::Problem => {
    { fn f() { _ = <It>::next; } }
    { fn f() { _ = <It>::process; } }
    { fn f(a0: impl std::convert::Into<std::string::String>, a1: impl std::convert::Into<std::string::String>) { _ = <It>::critical(a0, a1); } }
    { fn f(a0: impl std::convert::Into<std::string::String>, a1: impl std::convert::Into<std::string::String>) { _ = <It>::warning(a0, a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::advice(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::evidence(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::meaning(any(), a1); } }
    { fn f(a2: impl std::convert::Into<serde_json::Number>) { _ = <It>::number(any(), any(), a2); } }
    { fn f(it: &It) { _ = &it.advice; } }
    { fn f(it: &It) { _ = &it.detector; } }
    { fn f(it: &It) { _ = &it.evidence; } }
    { fn f(it: &It) { _ = &it.level; } }
    { fn f(it: &It) { _ = &it.meaning; } }
    { fn f(it: &It) { _ = &it.next; } }
    { fn f(it: &It) { _ = &it.numbers; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.subject; } }
    { fn f(it: &It) { _ = &it.summary; } }
});

members!(arsenal_cluster::handle::Handle => {
    { fn f<M: ractor::Message, R: std::marker::Send + 'static>(a1: impl std::ops::FnOnce(ractor::RpcReplyPort<R>) -> M) { _ = <It<M>>::call::<R>(any(), a1, any()); } }
    { fn f<M: ractor::Message>() { _ = <It<M>>::named; } }
    { fn f<M: ractor::Message>() { _ = <It<M>>::new; } }
    { fn f<M: ractor::Message>() { _ = <It<M>>::recipient; } }
    { fn f<M: ractor::Message>() { _ = <It<M>>::send; } }
    { fn f<M: ractor::Message>() { _ = <It<M>>::watch; } }
});

members!(arsenal_cluster::handle::Recipient => {
    { fn f(it: &It) { if let It::Name { 0: _, 1: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Process { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::handle::Unreached => {
    { fn f(it: &It) { if let It::NoAnswer { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoNode { .. } = it {} } }
    { fn f(it: &It) { if let It::NoProcess { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoReply { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::TimedOut { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::WrongMessage { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::handle::Watch => {
    { fn f() { _ = <It>::next; } }
    { fn f() { _ = <It>::process; } }
});

members!(arsenal_cluster::handle::Watched => {
    { fn f(it: &It) { if let It::Back { .. } = it {} } }
    { fn f(it: &It) { if let It::CutOff { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Ended { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Moved { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::health::Aggregate, arsenal_health::history::Aggregate => {
    { fn f(it: &It) { if let It::Max { .. } = it {} } }
    { fn f(it: &It) { if let It::Mean { .. } = it {} } }
    { fn f(it: &It) { if let It::Min { .. } = it {} } }
});

members!(arsenal_cluster::health::MeasuredTroubles => {
    { fn f(it: &It) { _ = &it.deviations; } }
    { fn f(it: &It) { _ = &it.levels; } }
    { fn f(it: &It) { _ = &it.operations; } }
    { fn f(it: &It) { _ = &it.resources; } }
});

members!(arsenal_cluster::health::Moment => {
    { fn f(it: &It) { _ = &it.facts; } }
    { fn f(it: &It) { _ = &it.share; } }
    { fn f(it: &It) { _ = &it.top; } }
    { fn f(it: &It) { _ = &it.topology; } }
});

members!(arsenal_cluster::health::NodeHistory => {
    { fn f(it: &It) { _ = &it.handlers; } }
    { fn f(it: &It) { _ = &it.lines; } }
    { fn f(it: &It) { _ = &it.operations; } }
});

members!(arsenal_cluster::health::NodeMeasurements => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.sampling; } }
    { fn f(it: &It) { _ = &it.values; } }
});

members!(arsenal_cluster::health::OperationTrouble => {
    { fn f(it: &It) { _ = &it.failing; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.for_s; } }
    { fn f(it: &It) { _ = &it.limit_ms; } }
    { fn f(it: &It) { _ = &it.operation; } }
    { fn f(it: &It) { _ = &it.runs; } }
    { fn f(it: &It) { _ = &it.slow; } }
    { fn f(it: &It) { _ = &it.slowness; } }
});

members!(arsenal_cluster::health::Range, arsenal_health::history::Range => {
    { fn f() { _ = <It>::of; } }
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.step; } }
    { fn f(it: &It) { _ = &it.steps; } }
});

members!(arsenal_cluster::health::Resource => {
    { fn f(it: &It) { if let It::Disk { .. } = it {} } }
    { fn f(it: &It) { if let It::Memory { .. } = it {} } }
    { fn f(it: &It) { if let It::OpenFiles { .. } = it {} } }
});

members!(arsenal_cluster::health::SamplingRate => {
    { fn f(it: &It) { _ = &it.every_ms; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_cluster::health::SamplingReason => {
    { fn f(it: &It) { if let It::Calm { .. } = it {} } }
    { fn f(it: &It) { if let It::Trouble { .. } = it {} } }
    { fn f(it: &It) { if let It::Watched { .. } = it {} } }
});

members!(arsenal_cluster::health::Series, arsenal_health::series::Series => {
    { fn f() { _ = <It>::ALL; } }
    { fn f() { _ = <It>::as_str; } }
    { fn f() { _ = <It>::of_number; } }
    { fn f() { _ = <It>::together; } }
    { fn f() { _ = <It>::unit; } }
    { fn f(it: &It) { if let It::Actors { .. } = it {} } }
    { fn f(it: &It) { if let It::CpuPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskFreeBytes { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::FailuresPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::FramesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::GossipNodes { .. } = it {} } }
    { fn f(it: &It) { if let It::HandlerP99Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::Load { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxMessages { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryBytes { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::MessagesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::OpenFiles { .. } = it {} } }
    { fn f(it: &It) { if let It::OpenFilesPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationErrorsPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationP99Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationsPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::ReceivedBytesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::RestartsPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::RoundTripMs { .. } = it {} } }
    { fn f(it: &It) { if let It::RuntimeBusyPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::RuntimeDelayMs { .. } = it {} } }
    { fn f(it: &It) { if let It::RuntimeQueue { .. } = it {} } }
    { fn f(it: &It) { if let It::SentBytesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::Threads { .. } = it {} } }
});

members!(arsenal_cluster::health::SeriesDeviation => {
    { fn f(it: &It) { _ = &it.confidence; } }
    { fn f(it: &It) { _ = &it.expected; } }
    { fn f(it: &It) { _ = &it.for_s; } }
    { fn f(it: &It) { _ = &it.seen; } }
    { fn f(it: &It) { _ = &it.series; } }
});

members!(arsenal_cluster::health::ShortResource => {
    { fn f(it: &It) { _ = &it.for_s; } }
    { fn f(it: &It) { _ = &it.full_in_s; } }
    { fn f(it: &It) { _ = &it.percent; } }
    { fn f(it: &It) { _ = &it.resource; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::health::ThresholdName => {
    { fn f() { _ = <It>::ALL; } }
    { fn f() { _ = <It>::as_str; } }
    { fn f() { _ = <It>::default_values; } }
    { fn f() { _ = <It>::description; } }
    { fn f() { _ = <It>::row; } }
    { fn f(it: &It) { if let It::AlertAfterS { .. } = it {} } }
    { fn f(it: &It) { if let It::AlertEndsAfterS { .. } = it {} } }
    { fn f(it: &It) { if let It::ClockSkewMs { .. } = it {} } }
    { fn f(it: &It) { if let It::DiskPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::FailuresInARow { .. } = it {} } }
    { fn f(it: &It) { if let It::HandlingMs { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxDepth { .. } = it {} } }
    { fn f(it: &It) { if let It::MemoryPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OldestMessageMs { .. } = it {} } }
    { fn f(it: &It) { if let It::OpenFilesPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationErrorsPercent { .. } = it {} } }
    { fn f(it: &It) { if let It::OperationSlowPercent { .. } = it {} } }
});

members!(arsenal_cluster::health::ThresholdRow => {
    { fn f(it: &It) { _ = &it.critical; } }
    { fn f(it: &It) { _ = &it.default_critical; } }
    { fn f(it: &It) { _ = &it.default_warning; } }
    { fn f(it: &It) { _ = &it.description; } }
    { fn f(it: &It) { _ = &it.is_changed; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.warning; } }
});

members!(arsenal_cluster::health::Thresholds => {
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::rows; } }
});

members!(arsenal_cluster::health::Timings, arsenal_health::timings::Timings => {
    { fn f() { _ = <It>::add; } }
    { fn f() { _ = <It>::count; } }
    { fn f() { _ = <It>::quantile_ms; } }
});

members!(arsenal_cluster::health::Together, arsenal_health::series::Together => {
    { fn f(it: &It) { if let It::Mean { .. } = it {} } }
    { fn f(it: &It) { if let It::Sum { .. } = it {} } }
});

members!(arsenal_cluster::health::TopBy => {
    { fn f(it: &It) { if let It::Busy { .. } = it {} } }
    { fn f(it: &It) { if let It::MailboxDepth { .. } = it {} } }
});

members!(arsenal_cluster::health::Unit, arsenal_health::series::Unit => {
    { fn f(it: &It) { if let It::Bytes { .. } = it {} } }
    { fn f(it: &It) { if let It::BytesPerS { .. } = it {} } }
    { fn f(it: &It) { if let It::Count { .. } = it {} } }
    { fn f(it: &It) { if let It::Ms { .. } = it {} } }
    { fn f(it: &It) { if let It::PerS { .. } = it {} } }
    { fn f(it: &It) { if let It::Percent { .. } = it {} } }
});

members!(arsenal_cluster::health::judging::anomaly::Detector, arsenal_health::judging::anomaly::Detector => {
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::push; } }
    { fn f() { _ = <It>::score; } }
});

members!(arsenal_cluster::health::judging::anomaly::Deviation, arsenal_health::judging::anomaly::Deviation => {
    { fn f(it: &It) { _ = &it.confidence; } }
    { fn f(it: &It) { _ = &it.expected; } }
    { fn f(it: &It) { _ = &it.seen; } }
});

members!(arsenal_cluster::health::judging::anomaly::SmallestChange, arsenal_health::judging::anomaly::SmallestChange => {
    { fn f(it: &It) { _ = &it.absolute; } }
    { fn f(it: &It) { _ = &it.relative; } }
});

members!(arsenal_cluster::health::judging::forecast::Forecast, arsenal_health::judging::forecast::Forecast => {
    { fn f(it: &It) { _ = &it.confidence; } }
    { fn f(it: &It) { _ = &it.per_s; } }
    { fn f(it: &It) { _ = &it.reached_in_s; } }
});

members!(arsenal_cluster::health::judging::peers::PeerDeviation, arsenal_health::judging::peers::PeerDeviation => {
    { fn f(it: &It) { _ = &it.confidence; } }
    { fn f(it: &It) { _ = &it.expected; } }
    { fn f(it: &It) { _ = &it.index; } }
    { fn f(it: &It) { _ = &it.seen; } }
});

members!(arsenal_cluster::membership::Change => {
    { fn f() { _ = <It>::log; } }
    { fn f(it: &It) { if let It::Changed { operation: _, path: _, by: _, outcome: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { node: _, by: _, until: _, .. } = it {} } }
    { fn f(it: &It) { if let It::LinkHealed { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessFailed { pid: _, name: _, actor_type: _, error: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessRestarted { pid: _, actor_type: _, restarts: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxCreated { id: _, name: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxDeleted { id: _, name: _, times: _, .. } = it {} } }
});

members!(arsenal_cluster::membership::Chitchat => {
    { fn f() { _ = <It>::is_running; } }
    { fn f() { _ = <It>::restart; } }
});

members!(arsenal_cluster::membership::EventKind => {
    { fn f() { _ = <It>::is_activity; } }
    { fn f(it: &It) { if let It::Changed { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkHealed { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessFailed { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxCreated { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxDeleted { .. } = it {} } }
});

members!(arsenal_cluster::membership::EventLog => {
    { fn f() { _ = <It>::before; } }
});

members!(arsenal_cluster::membership::MemberState => {
    { fn f() { _ = <It>::is_for_sandbox; } }
    { fn f() { _ = <It>::is_over; } }
    { fn f(it: &It) { _ = &it.comes_back; } }
    { fn f(it: &It) { _ = &it.said_goodbye; } }
});

members!(arsenal_cluster::membership::Members => {
    { fn f() { _ = <It>::goodbye; } }
});

members!(arsenal_cluster::membership::NodeCard => {
    { fn f(it: &It) { _ = &it.follows_sandboxes; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.zone; } }
});

members!(arsenal_cluster::membership::NodeFacts => {
    { fn f(it: &It) { _ = &it.directory; } }
    { fn f(it: &It) { _ = &it.failed_in; } }
});

members!(arsenal_cluster::membership::PathState => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::membership::PeerRejected, arsenal_membership::NotTakenIn, arsenal_membership::PeerRejected => {
    { fn f(it: &It) { if let It::Old { .. } = it {} } }
    { fn f(it: &It) { if let It::TooMany { .. } = it {} } }
});

members!(arsenal_cluster::membership::QuorumReport, arsenal_membership::QuorumReport => {
    { fn f(it: &It) { _ = &it.holders; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.split_at; } }
    { fn f(it: &It) { _ = &it.verdict; } }
});

members!(arsenal_cluster::membership::VoterStore, arsenal_membership::VoterStore => {
    { fn f(a1: impl std::ops::Fn(&arsenal_membership::Electorate) -> std::io::Result<()> + std::marker::Send + std::marker::Sync + 'static) { _ = <It>::new(any(), a1); } }
});

members!(arsenal_cluster::membership::Zone, arsenal_membership::Zone => {
    { fn f() { _ = <It>::as_str; } }
});

members!(arsenal_cluster::membership::connections::Connections, arsenal_membership::connections::Connections => {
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

members!(arsenal_cluster::membership::connections::DialFailure, arsenal_membership::connections::DialFailure => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.code; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.failed_since; } }
    { fn f(it: &It) { _ = &it.next_try_in_ms; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_cluster::membership::connections::PathInfo, arsenal_membership::connections::PathInfo => {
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

members!(arsenal_cluster::membership::connections::Unreached, arsenal_membership::connections::Unreached => {
    { fn f(it: &It) { _ = &it.is_dialled; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::membership::discovery::Answer, arsenal_membership::discovery::Answer => {
    { fn f() { _ = <It>::with_trouble; } }
    { fn f(a0: impl std::iter::IntoIterator<Item = std::net::SocketAddr>) { _ = <It>::part(a0); } }
    { fn f(a0: impl std::iter::IntoIterator<Item = std::net::SocketAddr>) { _ = <It>::whole(a0); } }
    { fn f(it: &It) { _ = &it.addresses; } }
    { fn f(it: &It) { _ = &it.is_whole; } }
    { fn f(it: &It) { _ = &it.trouble; } }
});

members!(arsenal_cluster::membership::discovery::Discovery, arsenal_membership::discovery::Discovery => {
    { fn f(it: &It) { _ = &it.addresses; } }
    { fn f(it: &It) { _ = &it.answered_at; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.left_out; } }
    { fn f(it: &It) { _ = &it.next_try_at; } }
    { fn f(it: &It) { _ = &it.watches; } }
});

members!(arsenal_cluster::membership::discovery::DiscoveryError, arsenal_membership::discovery::DiscoveryError => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.message; } }
});

members!(arsenal_cluster::membership::discovery::DiscoveryKind, arsenal_membership::discovery::DiscoveryKind => {
    { fn f(it: &It) { if let It::Custom { .. } = it {} } }
    { fn f(it: &It) { if let It::Dns { .. } = it {} } }
    { fn f(it: &It) { if let It::File { .. } = it {} } }
    { fn f(it: &It) { if let It::Kubernetes { .. } = it {} } }
    { fn f(it: &It) { if let It::Local { .. } = it {} } }
    { fn f(it: &It) { if let It::Multicast { .. } = it {} } }
    { fn f(it: &It) { if let It::Srv { .. } = it {} } }
    { fn f(it: &It) { if let It::Static { .. } = it {} } }
});

members!(arsenal_cluster::membership::discovery::DnsAddresses, arsenal_membership::discovery::DnsAddresses => {
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::new(any(), a1, any()); } }
});

members!(arsenal_cluster::membership::discovery::DnsServices, arsenal_membership::discovery::DnsServices => {
    { fn f(a1: impl std::convert::Into<std::string::String>) { _ = <It>::new(any(), a1); } }
});

members!(arsenal_cluster::membership::discovery::Kubernetes, arsenal_membership::discovery::Kubernetes => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::membership::discovery::Local, arsenal_membership::discovery::Local => {
    { fn f(a0: impl std::convert::Into<std::path::PathBuf>) { _ = <It>::new(a0); } }
});

members!(arsenal_cluster::membership::discovery::Multicast, arsenal_membership::discovery::Multicast => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::membership::discovery::NameServers, arsenal_membership::discovery::NameServers => {
    { fn f(it: &It) { if let It::At { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::System { .. } = it {} } }
});

members!(arsenal_cluster::membership::discovery::SeedFile, arsenal_membership::discovery::SeedFile => {
    { fn f() { _ = <It>::name_servers; } }
    { fn f(a0: impl std::convert::Into<std::path::PathBuf>) { _ = <It>::new(a0); } }
});

members!(arsenal_cluster::membership::discovery::Service, arsenal_membership::discovery::Service => {
    { fn f(it: &It) { _ = &it.cluster_domain; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.namespace; } }
});

members!(arsenal_cluster::membership::discovery::ServicePort, arsenal_membership::discovery::ServicePort => {
    { fn f(it: &It) { if let It::Name { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Number { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::membership::discovery::Strategy, arsenal_membership::discovery::Strategy => {
    { fn f<'a, Own: It>() { _ = <Own as It>::look; } }
    { fn f<Own: It>() { _ = <Own as It>::every; } }
    { fn f<Own: It>() { _ = <Own as It>::kind; } }
    { fn f<Own: It>() { _ = <Own as It>::watches; } }
});

members!(arsenal_cluster::membership::distribution::Distribution, arsenal_membership::distribution::Distribution => {
    { fn f(it: &It) { _ = &it.busy_skew; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.skew; } }
    { fn f(it: &It) { _ = &it.total; } }
    { fn f(it: &It) { _ = &it.types; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
});

members!(arsenal_cluster::membership::distribution::NodeLoad, arsenal_membership::distribution::NodeLoad => {
    { fn f(it: &It) { _ = &it.facts_age_ms; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.share; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::membership::distribution::TypeSpread, arsenal_membership::distribution::TypeSpread => {
    { fn f(it: &It) { _ = &it.busy; } }
    { fn f(it: &It) { _ = &it.busy_skew; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.skew; } }
    { fn f(it: &It) { _ = &it.total; } }
});

members!(arsenal_cluster::membership::partitions::Contradiction, arsenal_membership::partitions::Contradiction => {
    { fn f(it: &It) { if let It::BothDecide { one: _, other: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OneSideDisagrees { may_decide: _, may_not: _, .. } = it {} } }
    { fn f(it: &It) { if let It::OtherVoters { node: _, version: _, voters: _, .. } = it {} } }
});

members!(arsenal_cluster::membership::partitions::GoneMember, arsenal_membership::partitions::GoneMember => {
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::membership::partitions::LinkSelection, arsenal_cluster::partitions::LinkSelection, arsenal_membership::partitions::LinkSelection => {
    { fn f(it: &It) { if let It::All { .. } = it {} } }
    { fn f(it: &It) { if let It::Broken { .. } = it {} } }
});

members!(arsenal_cluster::membership::partitions::Look, arsenal_membership::partitions::Look => {
    { fn f(it: &It) { _ = &it.sight; } }
    { fn f(it: &It) { _ = &it.since; } }
});

members!(arsenal_cluster::membership::partitions::NodeVerdict, arsenal_membership::partitions::NodeVerdict => {
    { fn f(it: &It) { _ = &it.age_ms; } }
    { fn f(it: &It) { _ = &it.is_current; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.verdict; } }
    { fn f(it: &It) { _ = &it.voters; } }
    { fn f(it: &It) { _ = &it.voters_version; } }
});

members!(arsenal_cluster::membership::partitions::Pair, arsenal_membership::partitions::Pair => {
    { fn f(it: &It) { _ = &it.one; } }
    { fn f(it: &It) { _ = &it.one_sees_other; } }
    { fn f(it: &It) { _ = &it.other; } }
    { fn f(it: &It) { _ = &it.other_sees_one; } }
});

members!(arsenal_cluster::membership::partitions::PartitionSide, arsenal_cluster::membership::topology::PartitionSide, arsenal_cluster::partitions::PartitionSide, arsenal_membership::partitions::PartitionSide, arsenal_membership::topology::PartitionSide => {
    { fn f(it: &It) { _ = &it.members; } }
});

members!(arsenal_cluster::membership::partitions::Partitions, arsenal_membership::partitions::Partitions => {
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

members!(arsenal_cluster::membership::partitions::Reachability, arsenal_cluster::membership::partitions::Sight, arsenal_cluster::partitions::Reachability, arsenal_membership::partitions::Reachability, arsenal_membership::partitions::Sight => {
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
    { fn f(it: &It) { if let It::Sees { .. } = it {} } }
    { fn f(it: &It) { if let It::Silent { .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { .. } = it {} } }
});

members!(arsenal_cluster::membership::resolution::Resolution, arsenal_membership::resolution::Resolution => {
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

members!(arsenal_cluster::membership::resolution::VoterList, arsenal_membership::resolution::VoterList => {
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_cluster::membership::resolution::VotersRefused, arsenal_cluster::membership::resolution::plan::VotersRefused, arsenal_cluster::resolution::plan::VotersRefused, arsenal_membership::resolution::VotersRefused, arsenal_membership::resolution::plan::VotersRefused => {
    { fn f(it: &It) { if let It::Observer { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unknown { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::membership::topology::Connection, arsenal_membership::topology::Connection => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.missed; } }
    { fn f(it: &It) { _ = &it.round_trip_ms; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_cluster::membership::topology::NodeInfo, arsenal_membership::topology::NodeInfo => {
    { fn f(it: &It) { _ = &it.cluster_address; } }
    { fn f(it: &It) { _ = &it.facts_age_ms; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.http_address; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.os_process; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.registry; } }
    { fn f(it: &It) { _ = &it.resources; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.status; } }
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.zone; } }
});

members!(arsenal_cluster::membership::topology::RegistryInfo, arsenal_membership::topology::RegistryInfo => {
    { fn f(it: &It) { _ = &it.members; } }
    { fn f(it: &It) { _ = &it.names; } }
});

members!(arsenal_cluster::membership::topology::Topology, arsenal_membership::topology::Topology => {
    { fn f(it: &It) { _ = &it.connections; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.partitions; } }
    { fn f(it: &It) { _ = &it.updated_at; } }
});

members!(arsenal_cluster::message::ArsenalMessage, arsenal_cluster::prelude::ArsenalMessage => {
    { fn f<Own: It>() { _ = <Own as It>::HAS_CALLS; } }
    { fn f<Own: It>() { _ = <Own as It>::is_call; } }
});

members!(arsenal_cluster::message::MessageJson => {
    { fn f(it: &It) { _ = &it.check; } }
});

members!(arsenal_cluster::network::CutChange, arsenal_network::CutChange => {
    { fn f(it: &It) { if let It::Cut { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Healed { 0: _, .. } = it {} } }
});

members!(arsenal_cluster::network::CutLink, arsenal_network::CutLink => {
    { fn f(it: &It) { _ = &it.begins_at; } }
    { fn f(it: &It) { _ = &it.by; } }
    { fn f(it: &It) { _ = &it.ends_at; } }
    { fn f(it: &It) { _ = &it.peer; } }
});

members!(arsenal_cluster::network::DialError => {
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
});

members!(arsenal_cluster::network::FaultyNetwork, arsenal_network::FaultyNetwork => {
    { fn f() { _ = <It>::beat; } }
    { fn f() { _ = <It>::cut; } }
    { fn f() { _ = <It>::heal; } }
    { fn f() { _ = <It>::links; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::network::Network => {
    { fn f<Own: It>() { _ = <Own as It>::send_at_once; } }
});

members!(arsenal_cluster::network::endpoint::Endpoint, arsenal_network::endpoint::Endpoint => {
    { fn f() { _ = <It>::call; } }
    { fn f() { _ = <It>::call_with; } }
    { fn f() { _ = <It>::clock; } }
    { fn f() { _ = <It>::close; } }
    { fn f() { _ = <It>::frames_sent; } }
    { fn f() { _ = <It>::late_refused; } }
    { fn f() { _ = <It>::malformed; } }
    { fn f() { _ = <It>::open; } }
    { fn f() { _ = <It>::peers; } }
    { fn f() { _ = <It>::start; } }
    { fn f() { _ = <It>::start_apart; } }
    { fn f() { _ = <It>::wire_version; } }
});

members!(arsenal_cluster::network::endpoint::Handler, arsenal_network::endpoint::Handler => {
    { fn f<Own: It>() { _ = <Own as It>::call; } }
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::down; } }
    { fn f<Own: It>() { _ = <Own as It>::holder; } }
    { fn f<Own: It>() { _ = <Own as It>::name_held; } }
    { fn f<Own: It>() { _ = <Own as It>::open; } }
    { fn f<Own: It>() { _ = <Own as It>::refused; } }
    { fn f<Own: It>() { _ = <Own as It>::reply_too_large; } }
    { fn f<Own: It>() { _ = <Own as It>::up; } }
    { fn f<Own: It>() { _ = <Own as It>::urgent; } }
});

members!(arsenal_cluster::network::endpoint::PeerState, arsenal_network::endpoint::PeerState => {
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

members!(arsenal_cluster::network::ractor::ClusterTls => {
    { fn f() { _ = <It>::replace; } }
});

members!(arsenal_cluster::network::seal::DatagramKey, arsenal_network::DatagramKey, arsenal_network::seal::DatagramKey => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::network::seal::DatagramKeys, arsenal_network::DatagramKeys, arsenal_network::seal::DatagramKeys => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_cluster::network::uptime::Uptime, arsenal_network::uptime::Uptime => {
    { fn f() { _ = <It>::now; } }
    { fn f() { _ = <It>::of_machine; } }
    { fn f() { _ = <It>::of_runtime; } }
    { fn f(a0: impl std::ops::Fn() -> std::time::Duration + std::marker::Send + std::marker::Sync + 'static) { _ = <It>::new(a0); } }
});

members!(arsenal_cluster::node::Drained => {
    { fn f(it: &It) { _ = &it.cut_off; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.sandboxes; } }
});

members!(arsenal_cluster::node::NameRequest => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.scope; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_cluster::node::NamelessProcess => {
    { fn f(it: &It) { _ = &it.for_ms; } }
    { fn f(it: &It) { _ = &it.kept_by; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.pid; } }
});

members!(arsenal_cluster::node::Node => {
    { fn f() { _ = <It>::leave_within; } }
    { fn f() { _ = <It>::until_formed; } }
});

members!(arsenal_cluster::node::NodeBuilder, arsenal_server::NodeBuilder => {
    { fn f() { _ = <It>::allow_faults; } }
    { fn f() { _ = <It>::called; } }
    { fn f() { _ = <It>::cluster_runtime; } }
    { fn f() { _ = <It>::for_sandbox; } }
    { fn f() { _ = <It>::metrics; } }
    { fn f() { _ = <It>::sandbox_launcher; } }
    { fn f() { _ = <It>::storage; } }
    { fn f() { _ = <It>::without_blueprints; } }
    { fn f() { _ = <It>::zone; } }
    { fn f(a1: impl arsenal_membership::discovery::Strategy) { _ = <It>::discover(any(), a1); } }
    { fn f(a1: impl arsenal_membership::discovery::Strategy) { _ = <It>::find_again(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::path::PathBuf>) { _ = <It>::data_folder(any(), a1); } }
    { fn f(a1: impl std::convert::Into<std::string::String>, a2: impl std::convert::Into<std::string::String>) { _ = <It>::label(any(), a1, a2); } }
    { fn f(a2: impl arsenal_cluster::supervisor::Place) { _ = <It>::placement(any(), any(), a2); } }
    { fn f<C: arsenal_cluster::component::Component>(a1: impl std::ops::FnOnce(&std::sync::Arc<arsenal_cluster::node::NodeRuntime>) -> C + std::marker::Send + 'static) { _ = <It>::component::<C>(any(), a1); } }
});

members!(arsenal_cluster::node::NodeRuntime => {
    { fn f() { _ = <It>::acknowledge_alert; } }
    { fn f() { _ = <It>::activity; } }
    { fn f() { _ = <It>::alert_changes; } }
    { fn f() { _ = <It>::alerts; } }
    { fn f() { _ = <It>::alerts_changed_since; } }
    { fn f() { _ = <It>::alerts_notified; } }
    { fn f() { _ = <It>::backup; } }
    { fn f() { _ = <It>::changed_child; } }
    { fn f() { _ = <It>::check_blueprint; } }
    { fn f() { _ = <It>::check_child_name; } }
    { fn f() { _ = <It>::check_child_node; } }
    { fn f() { _ = <It>::check_moves; } }
    { fn f() { _ = <It>::check_placement; } }
    { fn f() { _ = <It>::check_process_name; } }
    { fn f() { _ = <It>::child; } }
    { fn f() { _ = <It>::components; } }
    { fn f() { _ = <It>::current; } }
    { fn f() { _ = <It>::cut_link; } }
    { fn f() { _ = <It>::decide; } }
    { fn f() { _ = <It>::directory; } }
    { fn f() { _ = <It>::disk_error; } }
    { fn f() { _ = <It>::drain; } }
    { fn f() { _ = <It>::end_silence; } }
    { fn f() { _ = <It>::ended_child; } }
    { fn f() { _ = <It>::faults; } }
    { fn f() { _ = <It>::hear_departure; } }
    { fn f() { _ = <It>::history; } }
    { fn f() { _ = <It>::is_alert_leader; } }
    { fn f() { _ = <It>::last_measured; } }
    { fn f() { _ = <It>::measured_troubles; } }
    { fn f() { _ = <It>::measurements_now; } }
    { fn f() { _ = <It>::member_changes; } }
    { fn f() { _ = <It>::missing_children; } }
    { fn f() { _ = <It>::moment; } }
    { fn f() { _ = <It>::moved_child; } }
    { fn f() { _ = <It>::nameless_processes; } }
    { fn f() { _ = <It>::node_for_child; } }
    { fn f() { _ = <It>::own_claim; } }
    { fn f() { _ = <It>::own_claims; } }
    { fn f() { _ = <It>::own_cluster_facts; } }
    { fn f() { _ = <It>::partitions_with; } }
    { fn f() { _ = <It>::peers; } }
    { fn f() { _ = <It>::planned_moves; } }
    { fn f() { _ = <It>::redistribution; } }
    { fn f() { _ = <It>::refusal_of_leaving; } }
    { fn f() { _ = <It>::register_name; } }
    { fn f() { _ = <It>::registry_members; } }
    { fn f() { _ = <It>::restart_child; } }
    { fn f() { _ = <It>::restore; } }
    { fn f() { _ = <It>::round_trips; } }
    { fn f() { _ = <It>::sandbox; } }
    { fn f() { _ = <It>::sandboxes_after; } }
    { fn f() { _ = <It>::sandboxes_named; } }
    { fn f() { _ = <It>::set_threshold; } }
    { fn f() { _ = <It>::silence; } }
    { fn f() { _ = <It>::silences; } }
    { fn f() { _ = <It>::start_child; } }
    { fn f() { _ = <It>::started_child; } }
    { fn f() { _ = <It>::supervisor_state; } }
    { fn f() { _ = <It>::take_alerts; } }
    { fn f() { _ = <It>::terminate_child; } }
    { fn f() { _ = <It>::thresholds; } }
    { fn f() { _ = <It>::topology_with; } }
    { fn f() { _ = <It>::troubled_children; } }
    { fn f() { _ = <It>::unregister_name; } }
    { fn f(a1: impl std::ops::Fn(&arsenal_core::prelude::NodeName) -> bool) { _ = <It>::heal_links(any(), a1); } }
    { fn f(a2: impl std::ops::Fn(&mut arsenal_cluster::supervisor::Redistribution) + std::marker::Send) { _ = <It>::change_redistribution(any(), any(), a2); } }
    { fn f(a3: impl std::ops::Fn(&arsenal_cluster::sandbox::Sandbox) -> bool) { _ = <It>::sandboxes_where(any(), any(), any(), a3); } }
    { fn f(a3: impl std::ops::Fn(&arsenal_cluster::supervisor::ChildRow) -> bool) { _ = <It>::children_after(any(), any(), any(), a3); } }
    { fn f(a3: impl std::ops::Fn(&mut arsenal_cluster::supervisor::DesiredChild) + std::marker::Send) { _ = <It>::change_child(any(), any(), any(), a3); } }
    { fn f<T: std::marker::Send + 'static>(a1: impl std::ops::FnOnce() -> T + std::marker::Send + 'static) { _ = <It>::run_blocking::<T>(any(), a1); } }
});

members!(arsenal_cluster::node::RegistryMember => {
    { fn f(it: &It) { _ = &it.changes_behind; } }
    { fn f(it: &It) { _ = &it.detail; } }
    { fn f(it: &It) { _ = &it.names; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_cluster::prelude::NodeContext, arsenal_core::context::NodeContext, arsenal_core::prelude::NodeContext => {
    { fn f() { _ = <It>::parts; } }
    { fn f<T: serde::de::DeserializeOwned + std::marker::Send + 'static>(a2: &(impl serde::Serialize)) { _ = <It>::follow::<T>(any(), any(), a2, any()); } }
});

members!(arsenal_cluster::prelude::NodeName, arsenal_core::name::NodeName, arsenal_core::prelude::NodeName => {
    { fn f() { _ = <It>::for_sandbox; } }
    { fn f() { _ = <It>::sandbox_host; } }
});

members!(arsenal_cluster::process::Health => {
    { fn f() { _ = <It>::ok; } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::critical(a0); } }
    { fn f(a0: impl std::convert::Into<std::string::String>) { _ = <It>::warning(a0); } }
});

members!(arsenal_cluster::process::NamedProcess => {
    { fn f() { _ = <It>::of; } }
});

members!(arsenal_cluster::process::Names => {
    { fn f(a1: impl std::ops::Fn(&str) -> bool) { _ = <It>::matching(any(), a1); } }
});

members!(arsenal_cluster::process::NodeRanking => {
    { fn f<T>(it: &It<T>) { _ = &it.totals; } }
});

members!(arsenal_cluster::process::Process => {
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_cluster::process::ProcessQuery => {
    { fn f(it: &It) { _ = &it.counts_totals; } }
});

members!(arsenal_cluster::process::ProcessTable => {
    { fn f() { _ = <It>::ended; } }
    { fn f() { _ = <It>::find_free; } }
    { fn f() { _ = <It>::measure; } }
    { fn f() { _ = <It>::name; } }
    { fn f() { _ = <It>::restarts; } }
    { fn f() { _ = <It>::set_thresholds; } }
    { fn f() { _ = <It>::thresholds; } }
    { fn f() { _ = <It>::troubles; } }
    { fn f(it: &It) { _ = &it.home; } }
    { fn f<T: std::marker::Send + 'static>(a1: impl std::ops::FnOnce(&It) -> T + std::marker::Send + 'static) { _ = <It>::run_blocking::<T>(any(), a1); } }
});

members!(arsenal_cluster::process::SupervisedProcess => {
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_cluster::sandbox::AppliedFault => {
    { fn f(it: &It) { _ = &it.actors; } }
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_cluster::sandbox::Assigned => {
    { fn f(it: &It) { _ = &it.child; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.first; } }
    { fn f(it: &It) { _ = &it.from; } }
});

members!(arsenal_cluster::sandbox::Baseline => {
    { fn f(it: &It) { _ = &it.failed; } }
    { fn f(it: &It) { _ = &it.p50_ms; } }
    { fn f(it: &It) { _ = &it.p50_ratio; } }
    { fn f(it: &It) { _ = &it.p99_ms; } }
    { fn f(it: &It) { _ = &it.p99_ratio; } }
    { fn f(it: &It) { _ = &it.replies_per_second_ratio; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_cluster::sandbox::HandedOver => {
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_cluster::sandbox::InSandbox => {
    { fn f() { _ = <It>::current; } }
    { fn f() { _ = <It>::scope; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.nodes; } }
});

members!(arsenal_cluster::sandbox::Isolation => {
    { fn f(it: &It) { if let It::InNode { .. } = it {} } }
    { fn f(it: &It) { if let It::Process { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::LaunchRequest => {
    { fn f(it: &It) { _ = &it.host; } }
    { fn f(it: &It) { _ = &it.join; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_cluster::sandbox::LoadRequest => {
    { fn f(it: &It) { _ = &it.duration_s; } }
    { fn f(it: &It) { _ = &it.message; } }
    { fn f(it: &It) { _ = &it.rate; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.timeout_ms; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_cluster::sandbox::NodeLoss => {
    { fn f(it: &It) { if let It::Fail { .. } = it {} } }
    { fn f(it: &It) { if let It::Hold { .. } = it {} } }
    { fn f(it: &It) { if let It::Reschedule { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::NodeRun => {
    { fn f(it: &It) { _ = &it.errors; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.has_no_reply; } }
    { fn f(it: &It) { _ = &it.latencies; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.ran_ms; } }
    { fn f(it: &It) { _ = &it.replied; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.runs; } }
    { fn f(it: &It) { _ = &it.sent; } }
    { fn f(it: &It) { _ = &it.skipped; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_cluster::sandbox::PlacementStrategy => {
    { fn f(it: &It) { if let It::Explicit { .. } = it {} } }
    { fn f(it: &It) { if let It::LeastLoaded { .. } = it {} } }
    { fn f(it: &It) { if let It::Pack { .. } = it {} } }
    { fn f(it: &It) { if let It::Uniform { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::RestartRules => {
    { fn f(it: &It) { _ = &it.max_restarts; } }
    { fn f(it: &It) { _ = &it.max_seconds; } }
    { fn f(it: &It) { _ = &it.strategy; } }
});

members!(arsenal_cluster::sandbox::RestartStrategy => {
    { fn f(it: &It) { if let It::Never { .. } = it {} } }
    { fn f(it: &It) { if let It::OneForAll { .. } = it {} } }
    { fn f(it: &It) { if let It::OneForOne { .. } = it {} } }
    { fn f(it: &It) { if let It::RestForOne { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::RunReport => {
    { fn f(it: &It) { _ = &it.baseline; } }
    { fn f(it: &It) { _ = &it.errors; } }
    { fn f(it: &It) { _ = &it.failed; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.has_no_reply; } }
    { fn f(it: &It) { _ = &it.longest_ms; } }
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.p50_ms; } }
    { fn f(it: &It) { _ = &it.p90_ms; } }
    { fn f(it: &It) { _ = &it.p99_ms; } }
    { fn f(it: &It) { _ = &it.process_failures; } }
    { fn f(it: &It) { _ = &it.processes; } }
    { fn f(it: &It) { _ = &it.ran_ms; } }
    { fn f(it: &It) { _ = &it.replied; } }
    { fn f(it: &It) { _ = &it.replies_per_second; } }
    { fn f(it: &It) { _ = &it.run; } }
    { fn f(it: &It) { _ = &it.runs; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.sent; } }
    { fn f(it: &It) { _ = &it.skipped; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_cluster::sandbox::RunState => {
    { fn f(it: &It) { if let It::Done { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::Sandbox => {
    { fn f() { _ = <It>::wanted; } }
    { fn f(it: &It) { _ = &it.created_by; } }
    { fn f(it: &It) { _ = &it.expires_at; } }
    { fn f(it: &It) { _ = &it.isolation; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.node_labels; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.on_node_loss; } }
    { fn f(it: &It) { _ = &it.previous_program; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.reason; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.state; } }
    { fn f(it: &It) { _ = &it.time_to_live_s; } }
    { fn f(it: &It) { _ = &it.was_reloaded; } }
});

members!(arsenal_cluster::sandbox::SandboxChild => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.nodes; } }
});

members!(arsenal_cluster::sandbox::SandboxDefinition => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.isolation; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node_labels; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.on_node_loss; } }
    { fn f(it: &It) { _ = &it.placement_strategy; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.time_to_live_s; } }
});

members!(arsenal_cluster::sandbox::SandboxDeleted => {
    { fn f(it: &It) { _ = &it.reasons; } }
});

members!(arsenal_cluster::sandbox::SandboxFault => {
    { fn f(it: &It) { _ = &it.between; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.delay_ms; } }
    { fn f(it: &It) { _ = &it.duration_ms; } }
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.percent; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_cluster::sandbox::SandboxFaultKind => {
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
    { fn f(it: &It) { if let It::Delay { .. } = it {} } }
    { fn f(it: &It) { if let It::Drop { .. } = it {} } }
    { fn f(it: &It) { if let It::Kill { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::SandboxFaultResult => {
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
});

members!(arsenal_cluster::sandbox::SandboxLauncher => {
    { fn f<'a, Own: It>() { _ = <Own as It>::check; } }
    { fn f<Own: It>() { _ = <Own as It>::launch; } }
});

members!(arsenal_cluster::sandbox::SandboxLimits => {
    { fn f(it: &It) { _ = &it.actors; } }
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.mailbox; } }
    { fn f(it: &It) { _ = &it.memory_mib; } }
    { fn f(it: &It) { _ = &it.messages_per_second; } }
});

members!(arsenal_cluster::sandbox::SandboxMove => {
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_cluster::sandbox::SandboxProcess => {
    { fn f<Own: It>() { _ = <Own as It>::end; } }
    { fn f<Own: It>() { _ = <Own as It>::ended; } }
    { fn f<Own: It>() { _ = <Own as It>::usage; } }
});

members!(arsenal_cluster::sandbox::SandboxProgram => {
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.sha256; } }
});

members!(arsenal_cluster::sandbox::SandboxState => {
    { fn f(it: &It) { if let It::Degraded { .. } = it {} } }
    { fn f(it: &It) { if let It::Failed { .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
});

members!(arsenal_cluster::sandbox::SandboxUsage => {
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.memory_bytes; } }
});

members!(arsenal_cluster::sandbox::Share => {
    { fn f() { _ = <It>::runs_on; } }
    { fn f(it: &It) { _ = &it.failed; } }
    { fn f(it: &It) { _ = &it.plan; } }
    { fn f(it: &It) { _ = &it.report; } }
});

members!(arsenal_cluster::sandbox::ShareChild => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.from; } }
});

members!(arsenal_cluster::sandbox::ShareReport => {
    { fn f() { _ = <It>::missing; } }
    { fn f(it: &It) { _ = &it.actors; } }
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.done; } }
    { fn f(it: &It) { _ = &it.failures; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.gave_up; } }
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.memory_bytes; } }
    { fn f(it: &It) { _ = &it.not_paused; } }
    { fn f(it: &It) { _ = &it.program_error; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.running; } }
    { fn f(it: &It) { _ = &it.runs_on; } }
    { fn f(it: &It) { _ = &it.waiting_messages; } }
    { fn f(it: &It) { _ = &it.wanted; } }
});

members!(arsenal_cluster::sandbox::ShareRequest => {
    { fn f() { _ = <It>::empty; } }
    { fn f(it: &It) { _ = &it.leaving; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.rules; } }
});

members!(arsenal_cluster::sandbox::ShareRules => {
    { fn f(it: &It) { _ = &it.is_paused; } }
    { fn f(it: &It) { _ = &it.isolation; } }
    { fn f(it: &It) { _ = &it.limits; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.revision; } }
});

members!(arsenal_cluster::simulation::SimulatedCluster => {
    { fn f() { _ = <It>::disk; } }
    { fn f() { _ = <It>::set_ahead; } }
});

members!(arsenal_cluster::simulation::World => {
    { fn f<T, E: std::convert::From<std::io::Error>>(a2: impl std::ops::AsyncFnOnce(std::sync::Arc<arsenal_network::sim::SimNetwork>) -> std::result::Result<T, E>) { _ = <It<T>>::start::<E>(any(), any(), a2); } }
});

members!(arsenal_cluster::supervisor::Backup => {
    { fn f(it: &It) { _ = &it.records; } }
});

members!(arsenal_cluster::supervisor::BackupRecord => {
    { fn f(it: &It) { _ = &it.kind; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_cluster::supervisor::Candidate => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.labels; } }
});

members!(arsenal_cluster::supervisor::ChildClass => {
    { fn f(it: &It) { if let It::Eventual { .. } = it {} } }
    { fn f(it: &It) { if let It::Strict { .. } = it {} } }
});

members!(arsenal_cluster::supervisor::ChildReport => {
    { fn f(it: &It) { _ = &it.last_error; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.restarts; } }
    { fn f(it: &It) { _ = &it.restarts_left; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.state; } }
});

members!(arsenal_cluster::supervisor::ChildRow => {
    { fn f(it: &It) { _ = &it.desired; } }
    { fn f(it: &It) { _ = &it.desired_node; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.report; } }
    { fn f(it: &It) { _ = &it.why_not_running; } }
});

members!(arsenal_cluster::supervisor::ChildState => {
    { fn f() { _ = <It>::as_str; } }
    { fn f(it: &It) { if let It::Done { .. } = it {} } }
    { fn f(it: &It) { if let It::GaveUp { .. } = it {} } }
    { fn f(it: &It) { if let It::Moving { .. } = it {} } }
    { fn f(it: &It) { if let It::Running { .. } = it {} } }
    { fn f(it: &It) { if let It::Starting { .. } = it {} } }
    { fn f(it: &It) { if let It::Waiting { .. } = it {} } }
});

members!(arsenal_cluster::supervisor::ChildTrouble => {
    { fn f(it: &It) { if let It::Misplaced { wanted: _, for_ms: _, .. } = it {} } }
    { fn f(it: &It) { if let It::RestartsShort { left: _, most: _, last_error: _, .. } = it {} } }
});

members!(arsenal_cluster::supervisor::DesiredChild => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.created_at; } }
    { fn f(it: &It) { _ = &it.max_restarts; } }
    { fn f(it: &It) { _ = &it.max_seconds; } }
    { fn f(it: &It) { _ = &it.placement; } }
    { fn f(it: &It) { _ = &it.preferred_node; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.restart_requests; } }
    { fn f(it: &It) { _ = &it.shutdown_ms; } }
});

members!(arsenal_cluster::supervisor::Place => {
    { fn f<Own: It>() { _ = <Own as It>::choose; } }
});

members!(arsenal_cluster::supervisor::Placement => {
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.strategy; } }
});

members!(arsenal_cluster::supervisor::PlannedMove => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.to; } }
});

members!(arsenal_cluster::supervisor::Redistribution => {
    { fn f(it: &It) { _ = &it.drained; } }
    { fn f(it: &It) { _ = &it.is_paused; } }
    { fn f(it: &It) { _ = &it.on_join; } }
    { fn f(it: &It) { _ = &it.rebalances; } }
});

members!(arsenal_cluster::supervisor::RestartPolicy => {
    { fn f(it: &It) { if let It::Permanent { .. } = it {} } }
    { fn f(it: &It) { if let It::Temporary { .. } = it {} } }
    { fn f(it: &It) { if let It::Transient { .. } = it {} } }
});

members!(arsenal_cluster::supervisor::Restored => {
    { fn f(it: &It) { _ = &it.kept; } }
    { fn f(it: &It) { _ = &it.written; } }
});

members!(arsenal_cluster::supervisor::Strategy => {
    { fn f(it: &It) { _ = &it.0; } }
});

members!(arsenal_cluster::supervisor::SupervisorState => {
    { fn f(it: &It) { _ = &it.children; } }
    { fn f(it: &It) { _ = &it.redistribution; } }
    { fn f(it: &It) { _ = &it.revision; } }
    { fn f(it: &It) { _ = &it.running; } }
});

members!(arsenal_cluster::supervisor::TroubledChild => {
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.trouble; } }
});

members!(arsenal_cluster::topology::NodeInfo => {
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.zone; } }
});

members!(arsenal_cluster::trace::Sessions => {
    { fn f() { _ = <It>::close; } }
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_core::clock::WallClock => {
    { fn f() { _ = <It>::at; } }
    { fn f() { _ = <It>::compare; } }
    { fn f() { _ = <It>::micros_at; } }
    { fn f() { _ = <It>::millis; } }
    { fn f() { _ = <It>::millis_at; } }
    { fn f() { _ = <It>::now; } }
    { fn f() { _ = <It>::of_machine; } }
    { fn f() { _ = <It>::set; } }
    { fn f() { _ = <It>::time; } }
});

members!(arsenal_core::context::NodeParts => {
    { fn f() { _ = <It>::time; } }
    { fn f() { _ = <It>::with_change_log; } }
    { fn f() { _ = <It>::with_metrics; } }
});

members!(arsenal_core::effect::Effect => {
    { fn f() { _ = <It>::of; } }
    { fn f(it: &It) { if let It::Changes { .. } = it {} } }
    { fn f(it: &It) { if let It::Destroys { .. } = it {} } }
    { fn f(it: &It) { if let It::Reads { .. } = it {} } }
});

members!(arsenal_core::envelope::Envelope => {
    { fn f() { _ = <It>::encode_for; } }
});

members!(arsenal_core::follow::Followed => {
    { fn f<T>(it: &It<T>) { if let It::Event { id: _, data: _, .. } = it {} } }
    { fn f<T>(it: &It<T>) { if let It::Failed { 0: _, .. } = it {} } }
});

members!(arsenal_core::membership::Cluster => {
    { fn f<Own: It>() { _ = <Own as It>::leaving; } }
    { fn f<Own: It>() { _ = <Own as It>::wire_version; } }
});

members!(arsenal_core::principal::Principal => {
    { fn f() { _ = <It>::signed_in_until; } }
    { fn f() { _ = <It>::time_left; } }
    { fn f() { _ = <It>::until; } }
});

members!(arsenal_core::process::ProcessCounts, arsenal_membership::ProcessCounts => {
    { fn f(it: &It) { _ = &it.busy_by_type; } }
    { fn f(it: &It) { _ = &it.busy_share; } }
    { fn f(it: &It) { _ = &it.by_type; } }
    { fn f(it: &It) { _ = &it.internal; } }
    { fn f(it: &It) { _ = &it.internal_by_type; } }
    { fn f(it: &It) { _ = &it.started_by_arsenal; } }
    { fn f(it: &It) { _ = &it.total; } }
});

members!(arsenal_core::process::SandboxId => {
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::owner; } }
});

members!(arsenal_core::registry::Registry => {
    { fn f() { _ = <It>::documented; } }
    { fn f() { _ = <It>::linked; } }
    { fn f() { _ = <It>::of_program; } }
    { fn f() { _ = <It>::program; } }
});

members!(arsenal_core::spec::Access => {
    { fn f() { _ = <It>::as_str; } }
});

members!(arsenal_core::spec::OperationSpec => {
    { fn f() { _ = <It>::effect; } }
    { fn f(it: &It) { _ = &it.is_internal; } }
});

members!(arsenal_core::spec::Parameter => {
    { fn f(it: &It) { _ = &it.values; } }
});

members!(arsenal_core::telemetry::ChangeLog => {
    { fn f<Own: It>() { _ = <Own as It>::changed; } }
});

members!(arsenal_core::telemetry::ChangeMade => {
    { fn f<'a>(it: &It) { _ = &it.by; } }
    { fn f<'a>(it: &It) { _ = &it.operation; } }
    { fn f<'a>(it: &It) { _ = &it.outcome; } }
    { fn f<'a>(it: &It) { _ = &it.path; } }
});

members!(arsenal_core::telemetry::Exposition => {
    { fn f() { _ = <It>::family; } }
});

members!(arsenal_core::telemetry::Family => {
    { fn f() { _ = <It<'_>>::histogram; } }
    { fn f(a2: impl std::fmt::Display) { _ = <It<'_>>::sample(any(), any(), a2); } }
});

members!(arsenal_core::telemetry::Kind => {
    { fn f(it: &It) { if let It::Counter { .. } = it {} } }
    { fn f(it: &It) { if let It::Gauge { .. } = it {} } }
    { fn f(it: &It) { if let It::Histogram { .. } = it {} } }
    { fn f(it: &It) { if let It::Info { .. } = it {} } }
});

members!(arsenal_core::telemetry::MetricsSource => {
    { fn f<Own: It>() { _ = <Own as It>::write; } }
});

members!(arsenal_core::telemetry::OperationReading => {
    { fn f(it: &It) { _ = &it.durations; } }
    { fn f(it: &It) { _ = &it.faults; } }
    { fn f(it: &It) { _ = &it.runs; } }
    { fn f(it: &It) { _ = &it.slow; } }
    { fn f(it: &It) { _ = &it.spec; } }
});

members!(arsenal_core::telemetry::SpansOnDemand => {
    { fn f<S: tracing::Subscriber>() { _ = <It<S>>::new; } }
    { fn f<S: tracing::Subscriber>() { _ = <It<S>>::unless; } }
});

members!(arsenal_dashboard::AddedPage => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_health::history::Completed => {
    { fn f(it: &It) { _ = &it.minute; } }
    { fn f(it: &It) { _ = &it.ten; } }
});

members!(arsenal_health::history::History => {
    { fn f() { _ = <It>::BYTES_MAX; } }
    { fn f() { _ = <It>::last; } }
    { fn f() { _ = <It>::line; } }
    { fn f() { _ = <It>::push; } }
    { fn f() { _ = <It>::samples_since; } }
    { fn f() { _ = <It>::tens_since; } }
    { fn f() { _ = <It>::timings; } }
    { fn f(a1: impl std::iter::IntoIterator<Item = arsenal_health::history::Summary>, a2: impl std::iter::IntoIterator<Item = arsenal_health::history::Summary>) { _ = <It>::restore(any(), a1, a2); } }
});

members!(arsenal_health::history::Sample => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.handlers; } }
    { fn f(it: &It) { _ = &it.operations; } }
    { fn f(it: &It) { _ = &it.values; } }
});

members!(arsenal_health::history::Summary => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.handlers; } }
    { fn f(it: &It) { _ = &it.max; } }
    { fn f(it: &It) { _ = &it.mean; } }
    { fn f(it: &It) { _ = &it.min; } }
    { fn f(it: &It) { _ = &it.operations; } }
});

members!(arsenal_health::series::Values => {
    { fn f() { _ = <It>::get; } }
    { fn f() { _ = <It>::known; } }
    { fn f() { _ = <It>::set; } }
});

members!(arsenal_health::store::Store => {
    { fn f() { _ = <It>::note; } }
    { fn f() { _ = <It>::open; } }
    { fn f() { _ = <It>::read; } }
    { fn f() { _ = <It>::set_note; } }
    { fn f() { _ = <It>::write; } }
});

members!(arsenal_mcp::Profile => {
    { fn f() { _ = <It>::query; } }
    { fn f(it: &It) { _ = &it.access; } }
    { fn f(it: &It) { _ = &it.tags; } }
});

members!(arsenal_mcp::StdioServer => {
    { fn f(it: &It) { _ = &it.authorities; } }
    { fn f(it: &It) { _ = &it.mode; } }
    { fn f(it: &It) { _ = &it.profile; } }
    { fn f(it: &It) { _ = &it.server; } }
    { fn f(it: &It) { _ = &it.token; } }
});

members!(arsenal_membership::Change => {
    { fn f() { _ = <It>::kind; } }
    { fn f() { _ = <It>::log; } }
    { fn f() { _ = <It>::node; } }
    { fn f(it: &It) { if let It::BeatRestarted { times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Changed { operation: _, path: _, by: _, outcome: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::EventsMissed { why: _, .. } = it {} } }
    { fn f(it: &It) { if let It::GossipRestarted { times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { node: _, by: _, until: _, .. } = it {} } }
    { fn f(it: &It) { if let It::LinkHealed { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameHeld { holder: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NameRefused { node: _, generation: _, holder: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NodeForgotten { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NodeStatus { node: _, generation: _, before: _, status: _, reason: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { for_ms: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessFailed { pid: _, name: _, actor_type: _, error: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessRestarted { pid: _, actor_type: _, restarts: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxCreated { id: _, name: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxDeleted { id: _, name: _, times: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { evidence: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrainResolved { .. } = it {} } }
    { fn f(it: &It) { if let It::Verdict { before: _, verdict: _, missing: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Voters { version: _, voters: _, .. } = it {} } }
});

members!(arsenal_membership::Chitchat => {
    { fn f() { _ = <It>::is_running; } }
    { fn f() { _ = <It>::restart; } }
    { fn f() { _ = <It>::start; } }
});

members!(arsenal_membership::ClusterEvent => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.change; } }
    { fn f(it: &It) { _ = &it.number; } }
    { fn f(it: &It) { _ = &it.seen_by; } }
});

members!(arsenal_membership::Electorate => {
    { fn f() { _ = <It>::is_chosen; } }
    { fn f() { _ = <It>::new; } }
    { fn f(it: &It) { _ = &it.ancestors; } }
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_membership::EventFilter => {
    { fn f() { _ = <It>::matches; } }
    { fn f(it: &It) { _ = &it.kinds; } }
    { fn f(it: &It) { _ = &it.node; } }
});

members!(arsenal_membership::EventId => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.number; } }
});

members!(arsenal_membership::EventKind => {
    { fn f() { _ = <It>::is_activity; } }
    { fn f(it: &It) { if let It::BeatRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::Changed { .. } = it {} } }
    { fn f(it: &It) { if let It::EventsMissed { .. } = it {} } }
    { fn f(it: &It) { if let It::GossipRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkCut { .. } = it {} } }
    { fn f(it: &It) { if let It::LinkHealed { .. } = it {} } }
    { fn f(it: &It) { if let It::NameHeld { .. } = it {} } }
    { fn f(it: &It) { if let It::NameRefused { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeForgotten { .. } = it {} } }
    { fn f(it: &It) { if let It::NodeStatus { .. } = it {} } }
    { fn f(it: &It) { if let It::Paused { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessFailed { .. } = it {} } }
    { fn f(it: &It) { if let It::ProcessRestarted { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxCreated { .. } = it {} } }
    { fn f(it: &It) { if let It::SandboxDeleted { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrain { .. } = it {} } }
    { fn f(it: &It) { if let It::SplitBrainResolved { .. } = it {} } }
    { fn f(it: &It) { if let It::Verdict { .. } = it {} } }
    { fn f(it: &It) { if let It::Voters { .. } = it {} } }
});

members!(arsenal_membership::EventLog => {
    { fn f() { _ = <It>::after; } }
    { fn f() { _ = <It>::before; } }
    { fn f() { _ = <It>::id; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::push; } }
    { fn f() { _ = <It>::subscribe; } }
});

members!(arsenal_membership::Evidence => {
    { fn f(it: &It) { if let It::DuplicateName { node: _, generations: _, .. } = it {} } }
    { fn f(it: &It) { if let It::SeenBy { node: _, .. } = it {} } }
    { fn f(it: &It) { if let It::VoterLists { ours: _, node: _, theirs: _, .. } = it {} } }
});

members!(arsenal_membership::Gossip => {
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::end; } }
    { fn f<Own: It>() { _ = <Own as It>::exchange; } }
    { fn f<Own: It>() { _ = <Own as It>::introduce; } }
    { fn f<Own: It>() { _ = <Own as It>::restarts; } }
});

members!(arsenal_membership::Heard => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.facts; } }
    { fn f(it: &It) { _ = &it.heartbeat; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.is_live; } }
});

members!(arsenal_membership::MemberState => {
    { fn f() { _ = <It>::is_for_sandbox; } }
    { fn f() { _ = <It>::is_heard; } }
    { fn f() { _ = <It>::is_over; } }
    { fn f() { _ = <It>::reason; } }
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.comes_back; } }
    { fn f(it: &It) { _ = &it.cut_since; } }
    { fn f(it: &It) { _ = &it.facts; } }
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.lost; } }
    { fn f(it: &It) { _ = &it.met_at; } }
    { fn f(it: &It) { _ = &it.path; } }
    { fn f(it: &It) { _ = &it.said_goodbye; } }
    { fn f(it: &It) { _ = &it.sighting; } }
    { fn f(it: &It) { _ = &it.since; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_membership::Members => {
    { fn f() { _ = <It>::beat; } }
    { fn f() { _ = <It>::duplicates; } }
    { fn f() { _ = <It>::elect; } }
    { fn f() { _ = <It>::electorate; } }
    { fn f() { _ = <It>::evidence; } }
    { fn f() { _ = <It>::goodbye; } }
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

members!(arsenal_membership::Missed => {
    { fn f(it: &It) { if let It::Forgotten { .. } = it {} } }
    { fn f(it: &It) { if let It::OtherNode { .. } = it {} } }
    { fn f(it: &It) { if let It::Restarted { .. } = it {} } }
});

members!(arsenal_membership::NodeCard => {
    { fn f(it: &It) { _ = &it.cluster_address; } }
    { fn f(it: &It) { _ = &it.follows_sandboxes; } }
    { fn f(it: &It) { _ = &it.http_address; } }
    { fn f(it: &It) { _ = &it.is_observer; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.os_process; } }
    { fn f(it: &It) { _ = &it.program; } }
    { fn f(it: &It) { _ = &it.sandbox; } }
    { fn f(it: &It) { _ = &it.started_at; } }
    { fn f(it: &It) { _ = &it.version; } }
    { fn f(it: &It) { _ = &it.zone; } }
});

members!(arsenal_membership::NodeFacts => {
    { fn f() { _ = <It>::to_entries; } }
    { fn f(it: &It) { _ = &it.directory; } }
    { fn f(it: &It) { _ = &it.electorate; } }
    { fn f(it: &It) { _ = &it.failed_in; } }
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

members!(arsenal_membership::PathState => {
    { fn f() { _ = <It>::new; } }
    { fn f(it: &It) { _ = &it.confirmed_at; } }
    { fn f(it: &It) { _ = &it.missed; } }
    { fn f(it: &It) { _ = &it.round_trip; } }
    { fn f(it: &It) { _ = &it.up_since; } }
});

members!(arsenal_membership::Resources => {
    { fn f(it: &It) { _ = &it.cpu_percent; } }
    { fn f(it: &It) { _ = &it.load_one_minute; } }
    { fn f(it: &It) { _ = &it.memory_bytes; } }
});

members!(arsenal_membership::Role => {
    { fn f(it: &It) { if let It::Observer { .. } = it {} } }
    { fn f(it: &It) { if let It::Voter { .. } = it {} } }
});

members!(arsenal_membership::Sighting => {
    { fn f(it: &It) { _ = &it.advanced_at; } }
    { fn f(it: &It) { _ = &it.heartbeat; } }
    { fn f(it: &It) { _ = &it.is_live; } }
});

members!(arsenal_membership::Split => {
    { fn f(it: &It) { _ = &it.at_version; } }
    { fn f(it: &It) { _ = &it.evidence; } }
    { fn f(it: &It) { _ = &it.theirs; } }
});

members!(arsenal_membership::VoterConfig => {
    { fn f(it: &It) { _ = &it.has_join; } }
    { fn f(it: &It) { _ = &it.me; } }
    { fn f(it: &It) { _ = &it.voters; } }
});

members!(arsenal_network::Attempt => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.count; } }
    { fn f(it: &It) { _ = &it.failed_since; } }
    { fn f(it: &It) { _ = &it.next_try_in; } }
    { fn f(it: &It) { _ = &it.reason; } }
});

members!(arsenal_network::DialError => {
    { fn f() { _ = <It>::code; } }
    { fn f(it: &It) { if let It::CertificateInvalid { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::CertificateName { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::CertificateRefused { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Connect { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::ConnectTimedOut { .. } = it {} } }
    { fn f(it: &It) { if let It::Cut { .. } = it {} } }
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

members!(arsenal_network::Down => {
    { fn f(it: &It) { if let It::Closed { .. } = it {} } }
    { fn f(it: &It) { if let It::Reset { .. } = it {} } }
    { fn f(it: &It) { if let It::Unwanted { .. } = it {} } }
});

members!(arsenal_network::DroppedDatagrams => {
    { fn f(it: &It) { _ = &it.foreign; } }
    { fn f(it: &It) { _ = &it.skewed; } }
});

members!(arsenal_network::Network => {
    { fn f<Own: It>() { _ = <Own as It>::actors; } }
    { fn f<Own: It>() { _ = <Own as It>::attempts; } }
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::me; } }
    { fn f<Own: It>() { _ = <Own as It>::refusals; } }
    { fn f<Own: It>() { _ = <Own as It>::reset; } }
    { fn f<Own: It>() { _ = <Own as It>::send; } }
    { fn f<Own: It>() { _ = <Own as It>::send_at_once; } }
    { fn f<Own: It>() { _ = <Own as It>::start; } }
    { fn f<Own: It>() { _ = <Own as It>::want; } }
});

members!(arsenal_network::Peer => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.id; } }
});

members!(arsenal_network::PeerId => {
    { fn f(it: &It) { _ = &it.generation; } }
    { fn f(it: &It) { _ = &it.name; } }
});

members!(arsenal_network::Refusals => {
    { fn f(it: &It) { _ = &it.connections; } }
    { fn f(it: &It) { _ = &it.datagrams; } }
});

members!(arsenal_network::RefusedConnections => {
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

members!(arsenal_network::SendError => {
    { fn f(it: &It) { if let It::NoPath { .. } = it {} } }
    { fn f(it: &It) { if let It::TooLarge { .. } = it {} } }
});

members!(arsenal_network::Sink => {
    { fn f<Own: It>() { _ = <Own as It>::datagram; } }
    { fn f<Own: It>() { _ = <Own as It>::down; } }
    { fn f<Own: It>() { _ = <Own as It>::frame; } }
    { fn f<Own: It>() { _ = <Own as It>::holder; } }
    { fn f<Own: It>() { _ = <Own as It>::name_held; } }
    { fn f<Own: It>() { _ = <Own as It>::refused; } }
    { fn f<Own: It>() { _ = <Own as It>::up; } }
});

members!(arsenal_network::WantedPeer => {
    { fn f(it: &It) { _ = &it.address; } }
    { fn f(it: &It) { _ = &it.id; } }
});

members!(arsenal_network::ractor::ClusterSecret => {
    { fn f() { _ = <It>::new; } }
});

members!(arsenal_network::ractor::ClusterTls => {
    { fn f() { _ = <It>::can_name; } }
    { fn f() { _ = <It>::new; } }
    { fn f() { _ = <It>::replace; } }
});

members!(arsenal_network::ractor::OpenError => {
    { fn f(it: &It) { if let It::AlreadyOpen { .. } = it {} } }
    { fn f(it: &It) { if let It::Listen { address: _, source: _, .. } = it {} } }
    { fn f(it: &It) { if let It::NoServer { .. } = it {} } }
    { fn f(it: &It) { if let It::Start { 0: _, .. } = it {} } }
});

members!(arsenal_network::ractor::RactorConfig => {
    { fn f(it: &It) { _ = &it.advertise; } }
    { fn f(it: &It) { _ = &it.datagrams; } }
    { fn f(it: &It) { _ = &it.id; } }
    { fn f(it: &It) { _ = &it.listen; } }
    { fn f(it: &It) { _ = &it.server; } }
    { fn f(it: &It) { _ = &it.tls; } }
});

members!(arsenal_network::ractor::RactorNetwork => {
    { fn f() { _ = <It>::close; } }
    { fn f() { _ = <It>::open; } }
});

members!(arsenal_network::ractor::SessionServer => {
    { fn f(it: &It) { if let It::Given { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Own { 0: _, .. } = it {} } }
});

members!(arsenal_network::ractor::TlsError => {
    { fn f(it: &It) { if let It::Authority { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Certificate { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Key { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Name { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Versions { 0: _, .. } = it {} } }
});

members!(arsenal_network::sim::Delivery => {
    { fn f() { _ = <It>::deliver; } }
});

members!(arsenal_network::sim::LinkConditions => {
    { fn f(it: &It) { _ = &it.delay; } }
    { fn f(it: &It) { _ = &it.duplication; } }
    { fn f(it: &It) { _ = &it.jitter; } }
    { fn f(it: &It) { _ = &it.loss; } }
    { fn f(it: &It) { _ = &it.reordering; } }
});

members!(arsenal_network::sim::Traffic => {
    { fn f(it: &It) { _ = &it.bytes; } }
    { fn f(it: &It) { _ = &it.datagram_bytes; } }
    { fn f(it: &It) { _ = &it.fingerprint; } }
    { fn f(it: &It) { _ = &it.parcels; } }
});

members!(arsenal_network::sim::Wires => {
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

members!(arsenal_operations::caller::Caller => {
    { fn f(it: &It) { _ = &it.is_authenticated; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.role; } }
    { fn f(it: &It) { _ = &it.signed_in_until; } }
});

members!(arsenal_operations::caller::CallerRole => {
    { fn f(it: &It) { if let It::Admin { .. } = it {} } }
    { fn f(it: &It) { if let It::Nobody { .. } = it {} } }
    { fn f(it: &It) { if let It::Operate { .. } = it {} } }
    { fn f(it: &It) { if let It::Read { .. } = it {} } }
});

members!(arsenal_operations::cluster::nodes::health::NodeHealth => {
    { fn f(it: &It) { _ = &it.at; } }
    { fn f(it: &It) { _ = &it.findings; } }
    { fn f(it: &It) { _ = &it.measurements; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.status; } }
});

members!(arsenal_operations::health::alerts::list::Alerts => {
    { fn f(it: &It) { _ = &it.ended; } }
    { fn f(it: &It) { _ = &it.firing; } }
});

members!(arsenal_operations::health::history::MeasurementHistory => {
    { fn f(it: &It) { _ = &it.from; } }
    { fn f(it: &It) { _ = &it.from_ms; } }
    { fn f(it: &It) { _ = &it.missing; } }
    { fn f(it: &It) { _ = &it.series; } }
    { fn f(it: &It) { _ = &it.step_s; } }
});

members!(arsenal_operations::health::history::SeriesHistory => {
    { fn f(it: &It) { _ = &it.all; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.unit; } }
});

members!(arsenal_operations::operations::OperationInfo => {
    { fn f(it: &It) { _ = &it.internal; } }
});

members!(arsenal_operations::registry::change::NameChange => {
    { fn f(it: &It) { if let It::SetValue { 0: _, .. } = it {} } }
    { fn f(it: &It) { if let It::Unregister { .. } = it {} } }
});

members!(arsenal_operations::registry::list::RegisteredName => {
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.epoch; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.node; } }
    { fn f(it: &It) { _ = &it.pid; } }
    { fn f(it: &It) { _ = &it.value; } }
});

members!(arsenal_operations::supervisor::children::start::NewChild => {
    { fn f(it: &It) { _ = &it.arguments; } }
    { fn f(it: &It) { _ = &it.blueprint; } }
    { fn f(it: &It) { _ = &it.class; } }
    { fn f(it: &It) { _ = &it.labels; } }
    { fn f(it: &It) { _ = &it.max_restarts; } }
    { fn f(it: &It) { _ = &it.max_seconds; } }
    { fn f(it: &It) { _ = &it.name; } }
    { fn f(it: &It) { _ = &it.nodes; } }
    { fn f(it: &It) { _ = &it.placement; } }
    { fn f(it: &It) { _ = &it.restart; } }
    { fn f(it: &It) { _ = &it.shutdown_ms; } }
});
