/** The registered names and process groups of all nodes, and names that are registered on several nodes. */
import { call, poll, withQuery } from "../api.js";
import { silentIn } from "../findings.js";
import { byName, clock, count, list, many } from "../format.js";
import { nameOf, topology } from "../live.js";
import { LIMIT, paged } from "../paged.js";
import { mark, state } from "../parts.js";
import { choose, link, place } from "../place.js";
import { isMonitor, WITHHELD } from "../session.js";
import { cell, computed, each, html, onEnd, untracked } from "../view.js";

/**
 * @typedef {import("../types.d.ts").RegisteredName} RegisteredName
 * @typedef {import("../types.d.ts").ProcessGroup} ProcessGroup
 * @typedef {{ name: string, owners: RegisteredName[] }} Conflict
 */

const ASKED_MAX = 200; // with more nodes, registries are not requested: each lists all others
const COMPARED_MAX = 50_000; // names that are compared to find conflicts

const VIEWS = /** @type {const} */ ([
  ["names", "Names"],
  ["groups", "Groups"],
  ["conflicts", "Conflicts"],
  ["members", "Replication"],
]);

export function registryPage() {
  const query = () => place.value.query;
  const view = computed(() => VIEWS.find(([name]) => name === query().view)?.[0] ?? "names");
  const nodes = () => topology.data.value?.nodes ?? [];
  // The topology that all pages share has no registries. Those of many nodes are too large to
  // request.
  const isSmall = computed(() => nodes().length > 0 && nodes().length <= ASKED_MAX);
  /** @type {ReturnType<typeof poll<import("../types.d.ts").Topology>>} */
  const whole = poll(() => (isSmall.value ? "/api/v1/cluster/topology" : undefined), 5000);
  const registries = () => whole.data.value?.nodes ?? nodes();
  const total = computed(() => {
    const known = registries().flatMap(({ status, registry }) => (status === "up" && registry ? [registry.names] : []));
    return known.length > 0 ? known.reduce((sum, names) => sum + names, 0) : undefined;
  });
  /** Nodes by the number of their names, those with the most first. */
  const owners = computed(() =>
    registries()
      .flatMap(({ name, status, registry }) => (status === "up" && registry ? [{ name, names: registry.names }] : []))
      .sort((one, other) => other.names - one.names || byName(one.name, other.name)),
  );
  const most = computed(() => Math.max(1, ...owners.value.map(({ names }) => names)));
  /** Nodes that cannot look up the names of others. */
  const blind = computed(() => {
    const up = registries().filter(({ status }) => status === "up");
    return up
      .filter(({ registry }) => registry && registry.members.length > 0 && registry.members.length < up.length)
      .map(({ name }) => name);
  });
  const SHOWN = 10;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  onEnd(() => clearTimeout(timer)); // pending input belongs to this page
  const search = (/** @type {any} */ { target }) => {
    clearTimeout(timer);
    timer = setTimeout(() => choose({ name: target.value || undefined }), 150);
  };

  return html`
    <section class="registry">
      <header>
        <h1>${() => (view.value === "groups" ? "Process groups" : total.value === undefined ? "Registry" : many(total.value, "registered name"))}</h1>
        <span class="choice" role="group" aria-label="Show">${VIEWS.map(([name, title]) => html`<button aria-pressed=${() => String(view.value === name)} @click=${() => choose({ view: name === "names" ? undefined : name })}>${title}</button>`)}</span>
      </header>
      <div class="filters" hidden=${() => view.value === "conflicts" || view.value === "members"}>
        <input type="search" data-filter spellcheck="false" aria-label="Search" placeholder=${() => (view.value === "groups" ? "Part of a group's name" : "Beginning of a name")} .value=${() => query().name ?? ""} @input=${search}>
        <select aria-label="Node" data-set=${() => Boolean(query().node)} @change=${(/** @type {any} */ { target }) => choose({ node: target.value || undefined })}>
          <option value="">All nodes</option>
          ${each(
            () =>
              nodes()
                .map(({ name }) => name)
                .sort(byName),
            (name) => name,
            (name) =>
              html`<option value=${name.peek()} .selected=${() => query().node === name.peek()}>${name.peek()}</option>`,
          )}
        </select>
      </div>
      <div class="halves">
        <div class="list">${() => {
          const shown = view.value;
          return untracked(() =>
            shown === "groups"
              ? groups()
              : shown === "conflicts"
                ? conflicts(total)
                : shown === "members"
                  ? members()
                  : names(),
          );
        }}</div>
        <aside hidden=${() => owners.value.length === 0 || view.value === "groups"}>
          <h2>Names by node <span>${() => (owners.value.length > SHOWN ? `the first ${SHOWN} of ${count(owners.value.length)}` : "")}</span></h2>
          <ol class="owners">${each(
            () => owners.value.slice(0, SHOWN),
            ({ name }) => name,
            (owner) =>
              html`<li><button class="plain" title=${owner.peek().name} aria-pressed=${() => String(query().node === owner.peek().name)} @click=${() => choose({ node: query().node === owner.peek().name ? undefined : owner.peek().name })}>${owner.peek().name}</button><i --share=${() => owner.value.names / most.value}></i><b>${() => count(owner.value.names)}</b></li>`,
          )}</ol>
          ${() => (blind.value.length > 0 ? html`<p class="notice">${mark("warning")}${many(blind.value.length, "node")} cannot look up all names: ${list(blind.value, 5)}.</p>` : null)}
          <p class="note" hidden=${() => view.value === "conflicts"}>A name belongs to one actor on its node. Other nodes may have the same name: <a href=${() => link("registry", { view: "conflicts" })}>find conflicts</a>.</p>
        </aside>
      </div>
    </section>`;
}

/** @param {string} pid */
const open = (pid) => () => choose({ actor: pid });

function names() {
  const query = () => place.value.query;
  const { list, pages, items } = paged((cursor) =>
    withQuery("/api/v1/horde/registry", { prefix: query().name, node: query().node, limit: LIMIT, cursor }),
  );
  return html`
    ${state(list, () =>
      list.data.value && items().length === 0
        ? query().name || query().node
          ? `No registered name begins with “${query().name ?? ""}”${query().node ? ` on ${query().node}` : ""}. Actors without a name are only listed on the page Actors.`
          : "No names are registered. Actors in a sandbox get a name automatically; others register one when they start."
        : undefined,
    )}
    <p class="note" hidden=${() => !isMonitor.value}>Values are ${WITHHELD}.</p>
    <div class="scrolls" tabindex="0" role="group" aria-label="Table"><table class="names" data-old=${() => list.isOther.value} hidden=${() => items().length === 0}><thead><tr><th>Name</th><th>Actor id</th><th>Node</th><th>Sandbox</th><th>Class</th><th>Value</th></tr></thead>
      <tbody>${each(
        /** @type {() => RegisteredName[]} */ (items),
        ({ pid, name }) => `${pid} ${name}`,
        (row) => html`
        <tr data-row tabindex="0" aria-selected=${() => String(place.value.query.actor === row.peek().pid)} @click=${open(row.peek().pid)} @keydown=${(/** @type {KeyboardEvent} */ event) => event.key === "Enter" && open(row.peek().pid)()}>
          <td class="long" title=${row.peek().name}><bdi>${() => nameOf(row.value).name}</bdi></td>
          <td class="pid">${row.peek().pid}</td>
          <td>${row.peek().node}</td>
          <td><bdi>${() => nameOf(row.value).sandbox}</bdi></td>
          <td title=${() => (row.value.epoch ? `epoch ${row.value.epoch}` : "")}>${() => row.value.class}</td>
          <td class="value" title=${() => shownValue(row.value)}><bdi>${() => shownValue(row.value)}</bdi></td>
        </tr>`,
      )}</tbody></table></div>
    ${pages}`;
}

/** @param {RegisteredName} row */
const shownValue = ({ value }) =>
  value === undefined || value === null ? "" : isMonitor.value ? "withheld" : JSON.stringify(value);

/** How far this node knows the names of the others. */
function members() {
  /** @type {ReturnType<typeof poll<import("../types.d.ts").RegistryMember[]>>} */
  const list = poll(() => "/api/v1/registry/members", 2000);
  return html`
    ${state(list, () => undefined)}
    <div class="scrolls" tabindex="0" role="group" aria-label="Table"><table class="names" hidden=${() => !list.data.value}><thead><tr><th>Node</th><th class="number">Names</th><th class="number">Behind</th><th>State</th></tr></thead>
      <tbody>${each(
        () => list.data.value ?? [],
        ({ node }) => node,
        (row) => html`
        <tr><td>${() => mark(row.value.detail ? "warning" : "ok")}<bdi>${row.peek().node}</bdi></td>
          <td class="number">${() => (row.value.names === undefined || row.value.names === null ? "" : count(row.value.names))}</td>
          <td class="number">${() => (row.value.changes_behind ? many(row.value.changes_behind, "change") : "")}</td>
          <td class="long">${() => row.value.detail ?? "up to date"}</td></tr>`,
      )}</tbody></table></div>`;
}

function groups() {
  const query = () => place.value.query;
  const { list, pages, items } = paged((cursor) =>
    withQuery("/api/v1/groups", { name: query().name, node: query().node, limit: LIMIT, cursor }),
  );
  /** Rows of one group on several nodes, together. */
  const all = computed(() =>
    [...Map.groupBy(/** @type {ProcessGroup[]} */ (items()), ({ scope, name }) => `${scope}\n${name}`)]
      .map(([key, parts]) => ({
        key,
        parts,
        members: parts.reduce((sum, { members_total }) => sum + members_total, 0),
      }))
      .sort((one, other) => byName(one.key, other.key)),
  );
  return html`
    ${state(list, () =>
      list.data.value && items().length === 0
        ? query().name || query().node
          ? "No group matches."
          : "There are no process groups. An actor joins one with ractor's function pg::join."
        : undefined,
    )}
    <div class="scrolls" tabindex="0" role="group" aria-label="Table"><table class="names" data-old=${() => list.isOther.value} hidden=${() => items().length === 0}><thead><tr><th>Group</th><th class="number">Members</th><th>Nodes</th><th>Actors</th></tr></thead>
      <tbody>${each(
        () => all.value,
        ({ key }) => key,
        (row) => {
          const [scope = "", name = ""] = row.peek().key.split("\n");
          const members = () => row.value.parts.flatMap((part) => part.members);
          return html`
        <tr>
          <td class="long"><bdi>${name}</bdi>${scope === "__default_scope__" ? "" : html` <span class="faint">in <bdi>${scope}</bdi></span>`}</td>
          <td class="number">${() => count(row.value.members)}</td>
          <td title=${() => row.value.parts.map(({ node }) => node).join(", ")}>${() =>
            row.value.parts
              .slice(0, 4)
              .map(({ node, members_total }) => `${count(members_total)} on ${node}`)
              .join(", ")}${() => (row.value.parts.length > 4 ? ` and ${row.value.parts.length - 4} more` : "")}</td>
          <td>${() => [
            members()
              .slice(0, 3)
              .map((pid) => html`<button class="plain" @click=${open(pid)}>${pid}</button>`),
            members().length > 3 ? ` +${count(row.value.members - 3)}` : "",
          ]}</td>
        </tr>`;
        },
      )}</tbody></table></div>
    ${pages}`;
}

/** Reads all names and compares them: the server lists names by node. @param {import("../view.js").Cell<number | undefined>} total */
function conflicts(total) {
  const read = cell(0);
  const found = cell(/** @type {Conflict[] | undefined} */ (undefined));
  const notes = cell({ problem: "", missing: /** @type {string[]} */ ([]), at: 0, isWhole: true });
  let stop = new AbortController();
  const compare = async () => {
    stop.abort();
    stop = new AbortController();
    const { signal } = stop;
    found.value = undefined;
    read.value = 0;
    /** @type {Map<string, RegisteredName[]>} */
    const owners = new Map();
    const missing = new Set();
    let cursor;
    try {
      do {
        const path = withQuery("/api/v1/horde/registry", { limit: 1000, cursor });
        const { data } = await call({ method: "GET", path }, { signal });
        for (const row of /** @type {RegisteredName[]} */ (data.data.items))
          owners.set(row.name, [...(owners.get(row.name) ?? []), row]);
        for (const { node } of silentIn(data.failures)) missing.add(node);
        read.value += data.data.items.length;
        cursor = data.data.next_cursor;
      } while (cursor && read.peek() < COMPARED_MAX && !signal.aborted);
      if (signal.aborted) return;
      notes.value = { problem: "", missing: [...missing], at: Date.now(), isWhole: !cursor };
      found.value = [...owners].filter(([, all]) => all.length > 1).map(([name, owners]) => ({ name, owners }));
    } catch (error) {
      if (!signal.aborted)
        notes.value = {
          problem: error instanceof Error ? error.message : String(error),
          missing: [],
          at: Date.now(),
          isWhole: false,
        };
    }
  };
  void compare();
  onEnd(() => stop.abort());
  return html`
    ${() => {
      const { problem, missing, at, isWhole } = notes.value;
      if (problem)
        return html`<p class="notice">${mark("critical", "failed")}The names could not be read: ${problem}</p><p><button @click=${compare}>Try again</button></p>`;
      if (!found.value)
        return html`<p class="empty waiting">Comparing names … ${count(read.value)}${total.value ? ` of ${count(total.value)}` : ""}</p>`;
      const conflicts = found.value.length;
      return html`
        <div class="fine">${mark(conflicts > 0 ? "warning" : "ok")}<p><b>${conflicts > 0 ? `${many(conflicts, "name")} ${conflicts === 1 ? "belongs" : "belong"} to several actors.` : "No conflicts."}</b> Compared ${many(read.value, "name")} at ${clock(at)}${isWhole ? "" : `; there are more, but only the first ${count(COMPARED_MAX)} are compared`}.${missing.length > 0 ? ` ${many(missing.length, "node")} did not answer, so some names may be missing.` : ""}</p><button @click=${compare}>Compare again</button></div>`;
    }}
    <div class="scrolls" tabindex="0" role="group" aria-label="Table"><table class="names" hidden=${() => !found.value?.length}><thead><tr><th>Name</th><th class="number">Owners</th><th>Actors</th></tr></thead>
      <tbody>${each(
        () => (found.value ?? []).slice(0, 200),
        ({ name }) => name,
        (row) => html`
        <tr><td class="long"><bdi>${row.peek().name}</bdi></td><td class="number">${() => count(row.value.owners.length)}</td>
          <td>${() => [row.value.owners.slice(0, 4).map(({ pid, node }) => html`<button class="plain" title=${pid} @click=${open(pid)}>${pid} on ${node}</button>`), row.value.owners.length > 4 ? ` +${count(row.value.owners.length - 4)}` : ""]}</td></tr>`,
      )}</tbody></table></div>`;
}
