/** A custom page in the dashboard, which greets a person. */
import { poll, withQuery } from "../api.js";
import { state } from "../parts.js";
import { cell, html } from "../view.js";

export default function greetings() {
  const name = cell("Ada");
  const times = cell(1);
  const path = () => name.value && `/api/v1/greetings/${encodeURIComponent(name.value)}`;
  const greeting = poll(() => path() && withQuery(path(), { times: times.value }), 5000);
  return html`
    <section class="page">
      <h1>Greetings</h1>
      <p>
        <label>Name <input value=${name.peek()} maxlength="100" @input=${({ target }) => (name.value = target.value)}></label>
        <label>Times <input type="number" min="1" max="3" value="1" @input=${({ target }) => (times.value = target.value)}></label>
      </p>
      ${state(greeting)}
      <p>${() => greeting.data.value && `${greeting.data.value.text} – node ${greeting.data.value.node}`}</p>
    </section>`;
}
