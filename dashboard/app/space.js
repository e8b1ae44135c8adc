/** A 3D view of the cluster: a column for each node, as high as its CPU usage. Loaded when it is first opened. */
import { isPassing, SEEN } from "./findings.js";
import { many, percent } from "./format.js";
import { layout, RING_MAX } from "./layout.js";
import { picture } from "./picture.js";
import { fit, loadOf, shortNames, write } from "./topology.js";
import { cell, computed, html, onEnd, untracked } from "./view.js";

/**
 * @typedef {import("./topology.js").NodeInfo} NodeInfo
 * @typedef {import("./picture.js").Pen} Pen
 * @typedef {import("./layout.js").Point} Point
 * @typedef {readonly [number, number, number]} Rgb
 * @typedef {{ yaw: number, pitch: number, zoom: number }} Turn angles in radians; the pitch is 0 from the side and π/2 from above
 * @typedef {{ node: NodeInfo, x: number, y: number, top: number, depth: number, high: number }} Column on the screen
 */

/** Width and depth of the ground, by the number of nodes. @param {number} nodes @returns {[number, number]} */
const extent = (nodes) => (nodes <= 4 ? [460, 350] : nodes <= RING_MAX ? [720, 550] : [1000, 760]);
const HIGHEST = 190; // column of a node that uses all of its CPU
const LOWEST = 5;
/** @type {Turn} */
const FIRST = { yaw: -0.42, pitch: 0.72, zoom: 1 };

/** Kept, so that the view is the same when this lens is opened again. */
const turn = cell(FIRST);

/** @param {string} colour as the browser computes it @returns {Rgb} */
const rgb = (colour) => {
  const [r = 0, g = 0, b = 0] = (colour.match(/[\d.]+/g) ?? []).map(Number);
  return [r, g, b];
};
/** @param {Rgb} one @param {Rgb} other @param {number} share of the first */
const mix = (one, other, share) =>
  `rgb(${one.map((value, i) => Math.round(value * share + (other[i] ?? 0) * (1 - share))).join()})`;

/** @param {Omit<import("./topology.js").Shown, "lens"> & { zone: (name: string) => string }} shown */
export function spacePicture({ nodes, links, selected, select, troubled = () => new Map(), zone }) {
  const names = computed(() => JSON.stringify(nodes().map(({ name }) => [name, zone(name)])));
  const ground = computed(() => {
    const zones = new Map(/** @type {[string, string][]} */ (JSON.parse(names.value)));
    return layout([...zones.keys()], ...extent(zones.size), (name) => zones.get(name) ?? "");
  });
  /** The painted data as text: the picture is repainted only if it changes. */
  const looks = computed(() =>
    JSON.stringify([
      names.value,
      nodes().map((node) => [node.status, Math.round(loadOf(node) * 50), troubled().get(node.name)]),
      links().filter(({ isCut }) => isCut),
      selected(),
    ]),
  );
  /** The columns on the screen, the nearest last. @type {Column[]} */
  let columns = [];
  let size = 1;
  let isDragged = false;
  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;

  /** @param {Partial<Turn>} change */
  const set = (change) => {
    const { yaw, pitch, zoom } = { ...turn.peek(), ...change };
    turn.value = { yaw, pitch: Math.min(1.5, Math.max(0.2, pitch)), zoom: Math.min(6, Math.max(0.5, zoom)) };
  };
  /** @param {PointerEvent} event */
  const grab = (event) => {
    const area = /** @type {HTMLElement} */ (event.currentTarget);
    const from = { x: event.clientX, y: event.clientY, ...turn.peek() };
    isDragged = false;
    const move = (/** @type {PointerEvent} */ { clientX, clientY }) => {
      const [dx, dy] = [clientX - from.x, clientY - from.y];
      if (!isDragged && Math.hypot(dx, dy) < 4) return;
      isDragged = true;
      set({ yaw: from.yaw - dx * 0.006, pitch: from.pitch + dy * 0.006 });
    };
    const stop = new AbortController();
    area.addEventListener("pointermove", move, { signal: stop.signal });
    for (const end of ["pointerup", "pointercancel", "pointerleave"])
      area.addEventListener(end, () => stop.abort(), { signal: stop.signal });
  };
  /** @param {KeyboardEvent} event */
  const key = (event) => {
    const { yaw, pitch, zoom } = turn.peek();
    const to = {
      ArrowLeft: { yaw: yaw + 0.12 },
      ArrowRight: { yaw: yaw - 0.12 },
      ArrowUp: { pitch: pitch + 0.08 },
      ArrowDown: { pitch: pitch - 0.08 },
      "+": { zoom: zoom * 1.15 },
      "-": { zoom: zoom / 1.15 },
      0: FIRST,
    }[event.key];
    if (!to || event.ctrlKey || event.metaKey) return;
    set(to);
    event.preventDefault();
    event.stopPropagation();
  };
  /** @param {WheelEvent} event */
  const wheel = (event) => {
    if (!event.ctrlKey) return; // set by pinch gestures
    set({ zoom: turn.peek().zoom * Math.exp(-event.deltaY / 200) });
    event.preventDefault();
  };
  /** The nearest column at this position. @param {number} x @param {number} y */
  const at = (x, y) =>
    columns.findLast(
      (column) => Math.abs(column.x - x) < size * 0.8 && y > column.top - size * 0.6 && y < column.y + size * 0.5,
    )?.node;
  const describe = (/** @type {NodeInfo} */ node) =>
    `${node.name}: ${SEEN[node.status]}${node.status === "up" ? ` · ${percent(node.resources && loadOf(node))} CPU` : ` · ${node.reason}`}`;

  if (!isStill) {
    // A short rotation when it is opened, to show that it has depth.
    const [start, to] = [performance.now(), turn.peek().yaw];
    let frame = requestAnimationFrame(function step(time) {
      const left = Math.max(0, 1 - (time - start) / 500) ** 3;
      if (!isDragged) set({ yaw: to - 0.35 * left });
      if (left > 0 && !isDragged) frame = requestAnimationFrame(step);
    });
    onEnd(() => cancelAnimationFrame(frame));
  }

  return html`
    <div class="space" tabindex="0" role="group" aria-label="3D view of the cluster. Arrow keys rotate it, plus and minus zoom. The lens Health has the nodes as a list." @pointerdown=${grab} @keydown=${key} @wheel=${wheel}>
      ${picture({
        label: () => `${many(nodes().length, "column")}, one for each node, as high as its CPU usage`,
        hint: (x, y) => {
          const node = at(x, y);
          return node ? describe(node) : "";
        },
        pick: (x, y, event) => {
          if (!isDragged) select(at(x, y)?.name, event.shiftKey);
        },
        paint(pen, width, height, colours) {
          looks.value;
          const view = turn.value;
          untracked(() => {
            const found = paint(pen, width, height, colours, view, {
              ground: ground.value,
              nodes: nodes(),
              cut: links().filter(({ isCut }) => isCut),
              selected: new Set(selected()),
              troubled: troubled(),
            });
            columns = found.columns;
            size = found.size;
          });
        },
      })}
      <p class="turns">${
        /** @type {[string, string, () => void][]} */ ([
          ["↺", "Turn left", () => set({ yaw: turn.peek().yaw + 0.25 })],
          ["↻", "Turn right", () => set({ yaw: turn.peek().yaw - 0.25 })],
          ["+", "Nearer", () => set({ zoom: turn.peek().zoom * 1.2 })],
          ["−", "Farther", () => set({ zoom: turn.peek().zoom / 1.2 })],
        ]).map(
          ([sign, title, press]) => html`<button title=${title} aria-label=${title} @click=${press}>${sign}</button>`,
        )
      }</p>
    </div>`;
}

/**
 * @param {Pen} pen @param {number} width @param {number} height @param {import("./colours.js").Colours} colours @param {Turn} view
 * @param {{ ground: import("./layout.js").Layout, nodes: readonly NodeInfo[], cut: readonly import("./topology.js").Link[], selected: ReadonlySet<string>, troubled: ReadonlyMap<string, string> }} shown
 */
function paint(pen, width, height, colours, { yaw, pitch, zoom }, { ground, nodes, cut, selected, troubled }) {
  const [sin, cos, flat, tall] = [Math.sin(yaw), Math.cos(yaw), Math.sin(pitch), Math.cos(pitch)];
  const [wide, far] = extent(ground.places.size);
  const reach = Math.abs(wide * cos) + Math.abs(far * sin);
  const deep = (Math.abs(wide * sin) + Math.abs(far * cos)) * flat + HIGHEST * tall;
  const scale = Math.min((width - 24) / reach, (height - 24) / deep) * zoom;
  /**
   * Projects a point of the ground, lifted by `up`, onto the screen.
   * @param {number} x @param {number} y @param {number} up
   */
  const project = (x, y, up = 0) => {
    const [dx, dy] = [x - wide / 2, y - far / 2];
    const depth = dx * sin + dy * cos;
    return {
      x: width / 2 + (dx * cos - dy * sin) * scale,
      y: height / 2 + (HIGHEST * tall * scale) / 2.6 + (depth * flat - up * tall) * scale,
      depth,
    };
  };
  const [text, surface, warning, critical, faint] = [
    rgb(colours.text),
    rgb(colours.surface),
    rgb(colours.warning),
    rgb(colours.critical),
    rgb(colours.faint),
  ];
  paintGround(pen, ground, project, colours);

  const radius = ground.radius * (ground.kind === "ring" ? 1 : 0.9);
  const corners = Array.from({ length: 6 }, (_, i) => {
    const angle = (Math.PI / 3) * i + Math.PI / 6;
    const [x, y] = [radius * Math.cos(angle), radius * Math.sin(angle)];
    return { x: (x * cos - y * sin) * scale, y: (x * sin + y * cos) * flat * scale };
  });
  // The sides that face the viewer are the same for all columns, and so is the light on them.
  const sides = corners.flatMap((one, i) => {
    const angle = (Math.PI / 3) * (i + 1) + yaw;
    const other = corners[(i + 1) % 6] ?? one;
    return Math.sin(angle) > 0.001 ? [{ one, other, light: 0.62 - 0.26 * Math.cos(angle) }] : [];
  });
  /** @type {Map<string, string[]>} */
  const shades = new Map();
  /** Colours of the top and of each side. @param {string} status @param {number} load */
  const shade = (status, load) => {
    const eighth = Math.ceil(load * 8);
    const key = `${status} ${status === "up" ? eighth : ""}`;
    let known = shades.get(key);
    if (!known) {
      const base =
        status === "up"
          ? load > 0.85
            ? warning
            : text
          : isPassing(status)
            ? warning
            : status === "left"
              ? faint
              : critical;
      const strength = status === "up" ? 0.3 + eighth * 0.06 : 0.85;
      known = [mix(base, surface, strength), ...sides.map(({ light }) => mix(base, surface, strength * light))];
      shades.set(key, known);
    }
    return known;
  };
  /** @type {Column[]} */
  const columns = nodes
    .flatMap((node) => {
      const place = ground.places.get(node.name);
      if (!place) return [];
      const high = node.status === "up" ? Math.max(LOWEST, loadOf(node) * HIGHEST) : LOWEST;
      const { x, y, depth } = project(place.x, place.y);
      return [{ node, x, y, depth, high, top: y - high * tall * scale }];
    })
    .sort((one, other) => one.depth - other.depth);
  const hasNames = radius * scale > 17;
  const short = shortNames(ground);
  for (const { node, x, y, top } of columns) {
    const [roof = "", ...walls] = shade(node.status, loadOf(node));
    sides.forEach(({ one, other }, i) => {
      pen.beginPath();
      pen.moveTo(x + one.x, top + one.y);
      pen.lineTo(x + other.x, top + other.y);
      pen.lineTo(x + other.x, y + other.y);
      pen.lineTo(x + one.x, y + one.y);
      pen.fillStyle = walls[i] ?? roof;
      pen.fill();
    });
    pen.beginPath();
    for (const corner of corners) pen.lineTo(x + corner.x, top + corner.y);
    pen.closePath();
    pen.fillStyle = roof;
    pen.fill();
    const isChosen = selected.has(node.name);
    if (isChosen) {
      pen.strokeStyle = colours.text;
      pen.lineWidth = 2.5;
      pen.stroke();
    }
    if (hasNames) {
      const isBright = node.status === "up" ? loadOf(node) > 0.45 : node.status !== "left";
      const size = Math.min(15, Math.max(10.5, radius * scale * 0.42));
      const name = fit(pen, short(node.name), radius * scale * 1.5, size, 600);
      write(pen, name, { x, y: top }, { size, weight: 600, colour: isBright ? colours.surface : colours.text });
    }
    const trouble = node.status === "up" ? (troubled.get(node.name) ?? "") : "";
    if (trouble && hasNames) {
      const above = { x, y: top - radius * scale * flat - 9 };
      pen.beginPath();
      pen.arc(above.x, above.y, 8, 0, 2 * Math.PI);
      pen.fillStyle = colours.surface;
      pen.fill();
      sign(pen, above, 4, 1, trouble, colours);
    } else sign(pen, { x, y: top }, Math.max(2.5, radius * scale * 0.24), flat, trouble, colours);
  }
  // Nodes that are not up have no height. A pin shows their positions.
  for (const { node, x, y } of columns) {
    if (node.status === "up" || node.status === "left") continue;
    const head = y - HIGHEST * 0.72 * tall * scale - 8;
    pen.beginPath();
    pen.moveTo(x, y);
    pen.lineTo(x, head);
    pen.strokeStyle = isPassing(node.status) ? colours.warning : colours.critical;
    pen.lineWidth = 1.5;
    pen.stroke();
    pen.beginPath();
    pen.arc(x, head, 8, 0, 2 * Math.PI);
    pen.fillStyle = colours.surface;
    pen.fill();
    sign(pen, { x, y: head }, 4, 1, isPassing(node.status) ? "warning" : "critical", colours);
  }
  paintTitles(pen, ground, project, colours);
  for (const { node, x, top } of columns) {
    if (!selected.has(node.name)) continue;
    const above = { x, y: top - radius * scale * flat - 11 };
    write(pen, node.name, above, { size: 12, weight: 600, colour: colours.text, behind: colours.surface });
  }
  for (const { from, to } of cut.slice(0, 60)) {
    const [one, other] = [from, to].map((name) => columns.find(({ node }) => node.name === name));
    if (!one || !other) continue;
    const lift = 40 + Math.hypot(one.x - other.x, one.y - other.y) * 0.35;
    pen.setLineDash([5, 4]);
    pen.beginPath();
    pen.moveTo(one.x, one.top);
    pen.quadraticCurveTo((one.x + other.x) / 2, Math.min(one.top, other.top) - lift * tall, other.x, other.top);
    pen.strokeStyle = colours.critical;
    pen.lineWidth = 1.5;
    pen.stroke();
    pen.setLineDash([]);
  }
  return { columns, size: radius * scale };
}

/** A plate for each zone. @param {Pen} pen @param {import("./layout.js").Layout} ground @param {(x: number, y: number) => Point} project @param {import("./colours.js").Colours} colours */
function paintGround(pen, { zones, places, radius }, project, colours) {
  for (const { members } of zones) {
    const all = members.flatMap((name) => places.get(name) ?? []);
    const [xs, ys] = [all.map(({ x }) => x), all.map(({ y }) => y)];
    const edge = radius * 1.25;
    const [left, right, top, bottom] = [
      Math.min(...xs) - edge,
      Math.max(...xs) + edge,
      Math.min(...ys) - edge,
      Math.max(...ys) + edge,
    ];
    const corners = /** @type {[number, number][]} */ ([
      [left, top],
      [right, top],
      [right, bottom],
      [left, bottom],
    ]).map(([x, y]) => project(x, y));
    pen.beginPath();
    for (const { x, y } of corners) pen.lineTo(x, y);
    pen.closePath();
    pen.fillStyle = colours.raised;
    pen.fill();
    pen.strokeStyle = colours.line;
    pen.lineWidth = 1;
    pen.stroke();
  }
}

/** The names of the zones, above their middles. @param {Pen} pen @param {import("./layout.js").Layout} ground @param {(x: number, y: number, up: number) => Point} project @param {import("./colours.js").Colours} colours */
function paintTitles(pen, { zones, places }, project, colours) {
  for (const { zone, members } of zones) {
    const all = members.flatMap((name) => places.get(name) ?? []);
    const middle = (/** @type {number[]} */ values) => (Math.min(...values) + Math.max(...values)) / 2;
    if (zone)
      write(pen, zone, project(middle(all.map(({ x }) => x)), middle(all.map(({ y }) => y)), HIGHEST), {
        size: 11,
        colour: colours.text,
        behind: colours.surface,
      });
  }
}

/** A problem as a shape, lying on its column or upright. @param {Pen} pen @param {Point} place @param {number} size @param {number} flat @param {string} level @param {import("./colours.js").Colours} colours */
function sign(pen, { x, y }, size, flat, level, colours) {
  if (!level) return;
  pen.beginPath();
  if (level === "warning") {
    pen.moveTo(x, y - size * flat);
    pen.lineTo(x + size, y + size * 0.8 * flat);
    pen.lineTo(x - size, y + size * 0.8 * flat);
    pen.closePath();
    pen.fillStyle = colours.warning;
    pen.fill();
    return;
  }
  pen.moveTo(x - size, y - size * flat);
  pen.lineTo(x + size, y + size * flat);
  pen.moveTo(x + size, y - size * flat);
  pen.lineTo(x - size, y + size * flat);
  pen.strokeStyle = colours.critical;
  pen.lineWidth = Math.max(1.75, size / 3);
  pen.stroke();
}
