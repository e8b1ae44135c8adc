//! The processes of a node, and what can be done with one of them on the node that it runs on.

#[doc(inline)]
pub use arsenal_actors::process::*;
#[expect(deprecated, reason = "programs still name it")]
pub use arsenal_runtime::process::refuse_nobody;
#[doc(inline)]
pub use arsenal_runtime::process::{
    Ancestor, EndMode, EndRequest, GroupName, MeasureMode, MessageInfo, MessageMode,
    MessageOutcome, MessageRequest, ProcessDetail, ProcessEnd, ProcessMeasure, ProcessPause,
    ProcessPlan, ProcessRestart, ProcessStart, ProcessState, StartRequest, StartedFrom, detail,
    end, ensure_process_exists, measure, message, pause, plan_start, restart, resume, start, state,
    usual_mode,
};
