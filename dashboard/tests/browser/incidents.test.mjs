// From a finding to the messages, the log and the last moments of an actor, on the shop with a planted incident.
import assert from "node:assert/strict";
import { dirname, join } from "node:path";
import { program, startCluster, until } from "./cluster.mjs";
import { findBarriers, scene } from "./stage.mjs";

const MARKUP = "<img src=x onerror=alert(1)>";
/** The stock, four payers and three mailers. */
const CHILDREN = 8;

scene("a finding leads to the last messages and lines of a dead actor", { ms: 90_000 }, async (page) => {
  const env = { ARSENAL_DATABASE: ":memory:", INCIDENT: "vanishing_messages" };
  const shop = await startCluster({
    http: 4590,
    listen: 7590,
    program: join(dirname(program), "troubled-webshop"),
    env,
  });
  try {
    await until("the children run", async () => (await shop.call("GET", "/api/v1/supervisor")).running === CHILDREN);
    await shop.call("POST", "/notices", { addresses: [MARKUP, ...Array(5).fill("ann@example.com")] });
    await page.request.post(`${shop.url}/-/session`, { data: { token: shop.token } });
    await page.goto(`${shop.url}/#/now`);
    await page.getByText("Lost with the mailbox: 5 messages").waitFor();
    await page
      .getByText(/changes? before it/)
      .first()
      .click();
    await page
      .getByText(/The whole cluster started|started as webshop/)
      .first()
      .waitFor();

    await page.getByRole("link", { name: "Show what it did last" }).click();
    await page.getByText("5 more were lost in its mailbox").waitFor();
    await page.locator(".log").getByText(MARKUP).waitFor();
    assert.deepEqual(await findBarriers(page, "light"), []);

    await page.locator(".log").getByRole("link", { name: "Mailer.post" }).click();
    await page.getByRole("heading", { name: "Logs" }).waitFor();
    await page.locator(".logs-page").getByText("password=***").waitFor();
    assert.deepEqual(await findBarriers(page, "dark"), []);
    await page.getByRole("searchbox", { name: "Text" }).fill("sending a notice");
    await page.getByText("No line matches.").waitFor();
    await page.getByRole("button", { name: "Unlock controls" }).click();
    await page.getByRole("button", { name: "Keep debug lines for 10 min" }).click();
    await page.getByText(/Mailer logs at debug until/).waitFor();
    await shop.call("POST", "/notices", { addresses: ["bob@example.com"] });
    await page.getByText("bob@example.com").waitFor();

    await page.goto(`${shop.url}/#/messages`);
    await page.getByText("5 left in a mailbox").waitFor();
    assert.deepEqual(await findBarriers(page, "light"), []);
  } finally {
    await shop.stop();
  }
});
