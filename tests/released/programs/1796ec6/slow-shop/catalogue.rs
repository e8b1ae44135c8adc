//! The prices of the articles.

use ractor::{Actor, ActorProcessingErr, ActorRef};

use crate::Request;

pub(crate) struct Catalogue;

#[arsenal::observed]
impl Actor for Catalogue {
    type Msg = Request;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Request>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<Request>,
        request: Request,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        if let Request::Price(article, reply) = request {
            let names = article_names();
            reply.send(names.len() as u64 + best_discount(article.into()))?;
        }
        Ok(())
    }
}

#[inline(never)]
fn article_names() -> Vec<String> {
    (0..2000).map(|number| format!("article {number:>60}")).collect()
}

/// Tries every coupon, for each request anew.
#[inline(never)]
fn best_discount(article: u64) -> u64 {
    let (mut best, mut coupon) = (0, 1);
    while coupon < 3_000_000 {
        let discount = (article + 7_000_003) % coupon % 50;
        if discount > best {
            best = discount;
        }
        coupon += 1;
    }
    best
}
