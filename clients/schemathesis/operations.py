"""What is true of single operations, and cannot be said in a schema. hooks.py applies it."""

# These break the cluster on purpose. `clients/run disruptions` tests them apart from the others.
DISRUPTIVE = {
    "cluster.resolve_partition",
    "experiment.run",
    "fault.create",
    "node.drain",
    "tool.restart",
    "trouble.create",
    "voter.replace",
}

# Statuses for which the document has only the response `default`: it lists 404, 409 and 410 for the
# reads that name a resource in their path, but these name a node, a cluster, a rule or a moment in
# a query.
FURTHER_STATUSES = {
    "cluster.events": ["404"],
    "cluster.findings": ["410"],
    "cluster.topology": ["410"],
    "clusters.describe": ["404"],
    "clusters.export_trace": ["404"],
    "clusters.trace": ["404"],
    "health.history": ["404"],
    "health.top": ["410"],
    "remedy.history": ["404"],
    "supervisor.what_if": ["404"],
}

RULE = {"budget", "experiments", "steps", "undo", "when"}

# Parameters whose value may fit its schema and still be refused, as it names something that must
# exist, or depends on another value.
DEPENDENT_PARAMETERS = {
    "audit.list": {"by", "kind", "operation", "outcome", "since", "text", "until"},
    "cluster.events": {"kind"},
    "cluster.resolve_partition": {"voters"},
    "cluster.set_mode": {"node"},
    "clusters.export_trace": {"session"},
    "clusters.trace": {"session"},
    "experiment.plan": {
        "baseline",
        "checks",
        "cleanup",
        "faults",
        "ignore",
        "load",
        "random",
        "setup",
    },
    "fault.create": {"between"},
    "health.history": {"from"},
    "log.raise": {"type"},
    "process.message": {"message"},
    "process.start": {"blueprint"},
    "profile.compare": {"baseline"},
    "profile.export": {"baseline", "baseline_node"},
    "profile.import": {"stacks", "summary"},
    "remedy.replay": RULE,
    "remedy.set": RULE,
    "remedy.update": {"budget", "experiments"},
    "sandbox.create": {"limits", "program"},
    "sandbox.extend": {"time_to_live_s"},
    "sandbox.load": {"message"},
    "sandbox.reload": {"program"},
    "sandbox.scale": {"child"},
    "silence.create": {"alert", "node"},
    "simulation.create_partition": {"from", "groups", "to"},
    "simulation.set_links": {"between"},
    "supervisor.restore": {"records"},
    "supervisor.set_group": {"strategy"},
    "supervisor.start_child": {"blueprint", "placement"},
    "threshold.reset": {"type"},
    "threshold.set": {"critical", "type", "warning"},
    "token.create": {"scopes"},
    "voter.drop_held": {"ids"},
    "voter.keep_held": {"ids"},
}

# Values whose grammar the document gives only in words: times, durations, ids, names, numbers
# beyond a double, and the description of a cluster. These are the beginnings of the messages.
GRAMMARS = (
    "a name must",
    "a trace id has",
    "is neither an actor id",
    "is not the id of",
    "must be a duration",
    "must be a time",
    "must have 1 to 64 of the characters",
    "number out of range",
    "the description has",
    "the description lacks",
)
