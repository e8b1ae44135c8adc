//! The processes of a node, and what can be done with one of them on the node that it runs on.

#[expect(deprecated, reason = "programs still name it")]
#[doc(inline)]
pub use arsenal_actors::operations::refuse_nobody;
#[doc(inline)]
pub use arsenal_actors::{
    operations::{
        MeasureMode, ProcessMeasure, ProcessPause, ensure_process_exists, measure, pause, resume,
    },
    process::*,
};
#[doc(inline)]
pub use arsenal_runtime::process::{
    Ancestor, EndMode, EndRequest, GroupName, MessageInfo, MessageMode, MessageOutcome,
    MessageRequest, ProcessDetail, ProcessEnd, ProcessPlan, ProcessRestart, ProcessStart,
    ProcessState, StartRequest, StartedFrom, detail, end, message, plan_start, restart, start,
    state, usual_mode,
};
