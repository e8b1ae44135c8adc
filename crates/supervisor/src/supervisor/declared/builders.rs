//! The declarations as a program writes them.

use std::{any::type_name, fmt::Display, str::FromStr, time::Duration};

use arsenal_actors::blueprint::{BlueprintSpec, HasBlueprint};
use arsenal_core::spec::StateRequirement;
use ractor::Message as _;
use serde::Serialize;
use serde_json::{Map, Value};

use crate::supervisor::{
    ChildClass, DesiredChild, Placement, RestartPolicy, SHUTDOWN_MS_DEFAULT, Strategy,
};

/// Maximum number of members of a pool.
pub const POOL_SIZE_MAX: u16 = 1_000;

/// The default time without a message after which an entity stops.
const IDLE_DEFAULT: Duration = Duration::from_mins(2);

/// The range of that time. In a shorter one, an entity could stop before it gets the message that started it. The longest
/// one can still be added to any clock.
const IDLE_MIN: Duration = Duration::from_millis(100);
const IDLE_MAX: Duration = Duration::from_hours(24 * 365 * 10);

/// The restart budget of a declared child. The growing delays allow fewer restarts than this, so that a child
/// outlasts an outage of its database.
const RESTARTS_MAX: u32 = 100;
const RESTART_PERIOD_SECONDS: u32 = 30;

/// The type of the id of an entity, such as `String`, `u64` or `Uuid`. Its text is part of the name of the entity.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be the id of an entity",
    label = "its blueprint takes `{Self}`",
    note = "besides `#[state]` arguments, the blueprint of entities takes only the id, which implements `Display`, `FromStr` and `Serialize`"
)]
pub trait EntityId: Display + FromStr + Serialize {}

#[diagnostic::do_not_recommend]
impl<T: Display + FromStr + Serialize> EntityId for T {}

/// [`Entities`], a [`Singleton`] or a [`Pool`].
#[derive(Clone, Debug)]
pub struct Declaration {
    pub(crate) common: Common,
    pub(crate) shape: Shape,
}

/// The part that all declarations have.
#[derive(Clone, Debug)]
pub(crate) struct Common {
    pub(crate) name: &'static str,
    pub(crate) blueprint: &'static BlueprintSpec,
    pub(crate) child: DesiredChild,
    pub(super) states: &'static [StateRequirement],
    /// A mistake that keeps the node from starting.
    pub(super) mistake: Option<String>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Shape {
    Entities(EntityRules),
    Singleton,
    Pool { size: u16 },
}

/// The part of a declaration that only entities have.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EntityRules {
    pub(crate) idle_after: Duration,
    pub(crate) max_per_node: Option<usize>,
    pub(crate) joins_groups: bool,
    /// Turns the text of an id into the argument of the blueprint; `None` if no id has this text.
    pub(crate) read_id: fn(&str) -> Option<Value>,
}

/// Actors of one type, one for each id. Each starts with its first message, and stops after a time without messages.
#[derive(Clone, Debug)]
#[must_use = "pass it to `declare`"]
pub struct Entities {
    common: Common,
    rules: EntityRules,
}

/// A child that runs once in the cluster.
#[derive(Clone, Debug)]
#[must_use = "pass it to `declare`"]
pub struct Singleton {
    common: Common,
}

/// A number of equal children, which are spread over the nodes.
#[derive(Clone, Debug)]
#[must_use = "pass it to `declare`"]
pub struct Pool {
    common: Common,
    size: u16,
}

/// The methods of all three declarations.
macro_rules! placement_methods {
    () => {
        /// Never lets two processes act for one name, and gives each process an epoch. Each start is then a decision of
        /// the voters, and a side of a partition without their majority has no process.
        pub const fn strict(mut self) -> Self {
            self.common.child.class = ChildClass::Strict;
            self
        }

        /// Allows only nodes with this label. The label `zone` is the zone of a node.
        pub fn label(mut self, key: impl Into<String>, value: impl Into<String>) -> Self {
            self.common.child.placement.labels.insert(key.into(), value.into());
            self
        }

        /// Sets the rule that chooses the node. The default, `uniform`, spreads by name.
        pub fn placement(mut self, rule: impl Into<String>) -> Self {
            self.common.child.placement.strategy = Strategy(rule.into());
            self
        }

        /// Sets the time for a process to stop before it is killed: 5 s by default, and at most a minute.
        pub fn shutdown_within(mut self, time: Duration) -> Self {
            self.common.child.shutdown_ms = u32::try_from(time.as_millis()).unwrap_or(u32::MAX);
            self
        }
    };
}

impl Entities {
    /// Declares the entities of an actor. The only parameter of its blueprint is their id.
    pub fn of<A: HasBlueprint<Parameters: EntityId>>() -> Self {
        let mut common = Common::of::<A>();
        if !A::Msg::serializable() {
            common.mistake =
                Some(format!("`{}` needs `#[message(cluster)]`", type_name::<A::Msg>()));
        }
        let read_id = |text: &str| {
            // Two texts for one id would be two entities.
            let id = text.parse::<A::Parameters>().ok().filter(|id| id.to_string() == text)?;
            serde_json::to_value(id).ok()
        };
        let rules = EntityRules {
            idle_after: IDLE_DEFAULT,
            max_per_node: None,
            joins_groups: false,
            read_id,
        };
        Self { common, rules }
    }

    /// Sets the time without a message from a handle after which an entity stops: two minutes by default, and at least
    /// 0.1 s. `Duration::MAX` keeps it running.
    pub fn idle_after(mut self, time: Duration) -> Self {
        self.rules.idle_after = time.clamp(IDLE_MIN, IDLE_MAX);
        self
    }

    /// Sets the number of these entities beyond which a node refuses to start one. The default is 100,000, or half of the
    /// node's `--max-actors` if that is less.
    pub const fn max_per_node(mut self, most: usize) -> Self {
        self.rules.max_per_node = Some(most);
        self
    }

    /// Lets other nodes see these entities as members of ractor's process groups. For that, ractor starts a proxy of each
    /// entity on each other node.
    pub const fn joins_groups(mut self) -> Self {
        self.rules.joins_groups = true;
        self
    }

    placement_methods!();
}

impl Singleton {
    /// Declares one child, with the name of its blueprint. The arguments are those of the blueprint without `#[state]`:
    /// `()`, the only one, or a tuple.
    pub fn of<A: HasBlueprint<Parameters: Serialize>>(arguments: A::Parameters) -> Self {
        Self { common: Common::of::<A>().with(serde_json::to_value(arguments)) }
    }

    /// Gives the child another name, by which `Handle::named` reaches it.
    pub const fn named(mut self, name: &'static str) -> Self {
        self.common.name = name;
        self
    }

    placement_methods!();
}

impl Pool {
    /// Declares so many children, from 1 to 1,000, whose names are that of their blueprint with `/1`, `/2` and so on. The
    /// arguments are as for a [`Singleton`].
    pub fn of<A: HasBlueprint<Parameters: Serialize>>(size: u16, arguments: A::Parameters) -> Self {
        Self { common: Common::of::<A>().with(serde_json::to_value(arguments)), size }
    }

    placement_methods!();
}

impl EntityRules {
    /// Returns `idle_after`; `None` if the entities never stop as idle.
    pub(crate) fn idle_limit(self) -> Option<Duration> {
        (self.idle_after < IDLE_MAX).then_some(self.idle_after)
    }
}

impl Common {
    fn of<A: HasBlueprint>() -> Self {
        let blueprint = A::blueprint();
        let child = DesiredChild {
            blueprint: blueprint.name.to_owned(),
            arguments: Map::new(),
            class: ChildClass::Eventual,
            restart: RestartPolicy::Permanent,
            placement: Placement::default(),
            preferred_node: None,
            max_restarts: RESTARTS_MAX,
            max_seconds: RESTART_PERIOD_SECONDS,
            shutdown_ms: SHUTDOWN_MS_DEFAULT,
            restart_requests: 0,
            created_at: String::new(),
        };
        Self { name: blueprint.name, blueprint, child, states: A::STATES, mistake: None }
    }

    /// Gives the values of the arguments the names of the blueprint's parameters.
    fn with(mut self, arguments: serde_json::Result<Value>) -> Self {
        let parameters = self.blueprint.parameters;
        let values = match arguments {
            Ok(Value::Array(of_tuple)) if parameters.len() > 1 => of_tuple,
            Ok(only) => vec![only],
            Err(error) => {
                return Self {
                    mistake: Some(format!("its arguments are not JSON: {error}")),
                    ..self
                };
            }
        };
        let names = parameters.iter().map(|parameter| parameter.name.to_owned());
        self.child.arguments.extend(names.zip(values));
        self
    }
}

impl Declaration {
    /// Returns true if its processes get states of the program, such as its database.
    #[doc(hidden)]
    pub const fn takes_states(&self) -> bool {
        !self.common.states.is_empty()
    }
}

impl From<Entities> for Declaration {
    fn from(Entities { common, rules }: Entities) -> Self {
        Self { common, shape: Shape::Entities(rules) }
    }
}

impl From<Singleton> for Declaration {
    fn from(Singleton { common }: Singleton) -> Self {
        Self { common, shape: Shape::Singleton }
    }
}

impl From<Pool> for Declaration {
    fn from(Pool { common, size }: Pool) -> Self {
        Self { common, shape: Shape::Pool { size } }
    }
}
