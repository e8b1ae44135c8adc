//! The packers, which pack orders from any node.

use arsenal::prelude::ArsenalMessage;
use ractor::{Actor, ActorCell, ActorProcessingErr, ActorRef, RpcReplyPort, pg};

/// The process group of the packers on all nodes.
const GROUP: &str = "packers";

/// A packer on the node with this name.
#[derive(Debug)]
pub(crate) struct Packer(pub(crate) String);

/// The messages of a packer, from any node.
#[derive(Debug, ArsenalMessage)]
#[message(cluster)]
pub(crate) enum PackerMessage {
    /// Packs this article. The reply says who packed it.
    #[rpc]
    Pack(String, RpcReplyPort<String>),
}

impl Actor for Packer {
    type Msg = PackerMessage;
    type State = u64;
    type Arguments = ();

    async fn pre_start(
        &self,
        myself: ActorRef<PackerMessage>,
        (): (),
    ) -> Result<u64, ActorProcessingErr> {
        pg::join(String::from(GROUP), vec![myself.get_cell()]);
        Ok(0)
    }

    async fn handle(
        &self,
        _: ActorRef<PackerMessage>,
        PackerMessage::Pack(article, reply): PackerMessage,
        packed: &mut u64,
    ) -> Result<(), ActorProcessingErr> {
        *packed += 1;
        reply.send(format!("{article} was packed on {}, as its order {packed}", self.0))?;
        Ok(())
    }
}

/// Returns the packers of all nodes.
pub(crate) fn all() -> Vec<ActorCell> {
    pg::get_members(&String::from(GROUP))
}
