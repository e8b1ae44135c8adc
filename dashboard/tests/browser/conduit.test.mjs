// The example RealWorld on the page `/docs`. It needs the program without a cluster: `cargo build -p realworld`.
import { startPublic } from "./visitor.mjs";

const { visit } = await startPublic("conduit", 4544);

visit("a user signs up, signs in and writes an article", async ({ form, open, press, run, sees }) => {
  const login = { email: "ada@example.org", password: "a long password" };
  await run("user.register", { user: { username: "ada", ...login } });
  await sees("You are signed in");
  await open("user.show");
  await press("Sign out", form);
  await run("user.login", { user: login });
  await sees("You are signed in");
  await run("article.create", { article: { title: "Notes", description: "On the engine", body: "It weaves." } });
  await sees("201");
  await sees('"ada"');
});
