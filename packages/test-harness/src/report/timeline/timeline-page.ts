/** The Eta template of the timeline page. `=` escapes its value. `~` is only for markup from this package. */
export const timelineTemplate = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title><%= it.timeline.title %></title>
<style><%~ it.style %></style>
</head>
<body>
<header class="<%= it.timeline.ok ? 'passed' : 'failed' %>">
<h1><%= it.timeline.verdict %></h1>
<p><%= it.timeline.title %></p>
<dl><% it.timeline.facts.forEach(([name, value]) => { %><div><dt><%= name %></dt><dd><%= value %></dd></div><% }) %></dl>
</header>
<main>
<aside id="tests">
<label>Show <select id="status"></select></label>
<nav id="list" aria-label="tests"></nav>
</aside>
<section>
<h2 id="title"></h2>
<dl id="failure" hidden></dl>
<ul id="warnings" hidden></ul>
<pre id="explanation" hidden></pre>
<div id="tables"></div>
<form id="tools" role="search">
<input id="search" type="search" placeholder="Search for a statement, key or session" aria-label="search events">
<button type="submit" id="match" title="Next match (Enter)">next match</button>
<output id="found"></output>
<span class="gap"></span>
<button type="button" id="previous" title="Previous event (left arrow)">&#8592; step</button>
<button type="button" id="next" title="Next event (right arrow)">step &#8594;</button>
<button type="button" id="out" title="Zoom out">&minus;</button>
<button type="button" id="in" title="Zoom in">+</button>
<button type="button" id="all" title="Show the whole timeline">all</button>
</form>
<canvas id="lanes" tabindex="0" role="img" aria-label="events by lane over time"></canvas>
<p id="selected" aria-live="polite"></p>
<div id="scroll"><table id="events"><thead></thead><tbody></tbody></table></div>
</section>
</main>
<script type="application/json" id="sections"><%~ it.json %></script>
<script><%~ it.script %></script>
</body>
</html>
`;

export const timelineStyle = `:root { color-scheme: light dark; --line: #8884; --good: #1a7f37; --bad: #cf222e; --pick: #0969da; }
@media (prefers-color-scheme: dark) { :root { --good: #3fb950; --bad: #ff7b72; --pick: #58a6ff; } }
* { box-sizing: border-box; }
body { font: 15px/1.45 system-ui, sans-serif; margin: 0; padding: 1rem; }
header { border-left: .4rem solid var(--good); padding-left: 1rem; } header.failed { border-color: var(--bad); }
h1 { font-size: 1.5rem; margin: 0; } header p { margin: .2rem 0; } h2 { font-size: 1.1rem; margin: 0 0 .5rem; overflow-wrap: anywhere; }
dl { display: flex; flex-wrap: wrap; gap: .2rem 1.5rem; margin: .3rem 0; } dl div { display: flex; gap: .4rem; }
dt { opacity: .7; } dd { margin: 0; font-family: ui-monospace, monospace; font-size: .9em; overflow-wrap: anywhere; }
main { display: flex; gap: 1rem; margin-top: 1rem; } main > section { flex: 1; min-width: 0; }
[hidden] { display: none !important; }
aside { width: 20rem; } nav { max-height: 85vh; overflow: auto; margin-top: .5rem; } select { font: inherit; }
nav button { display: block; width: 100%; text-align: left; border: 0; border-left: 3px solid var(--good); background: none; padding: .25rem .5rem; font: inherit; color: inherit; cursor: pointer; overflow-wrap: anywhere; }
nav button.failed { border-color: var(--bad); } nav button.skipped { border-color: var(--line); opacity: .7; }
nav button[aria-current=true] { background: var(--line); }
#failure { display: grid; grid-template-columns: max-content 1fr; gap: .15rem 1rem; align-items: baseline; margin: .5rem 0 .8rem; padding: .5rem .7rem; border-left: 3px solid var(--bad); background: #cf222e11; }
#failure dd { white-space: pre-wrap; max-height: 12rem; overflow: auto; } #failure .expected { color: var(--good); } #failure .actual { color: var(--bad); }
#warnings { list-style: none; margin: .5rem 0; padding: .4rem .7rem; border-left: 3px solid #d4a72c; background: #d4a72c18; overflow-wrap: anywhere; }
#explanation { white-space: pre-wrap; overflow-wrap: anywhere; border-left: 3px solid var(--line); padding-left: .7rem; max-height: 16rem; overflow: auto; }
form { display: flex; gap: .4rem; flex-wrap: wrap; align-items: center; } #search { flex: 1; min-width: 12rem; } .gap { width: 1rem; }
input, button { font: inherit; } canvas { width: 100%; display: block; margin: .5rem 0; border: 1px solid var(--line); cursor: crosshair; }
#selected { min-height: 1.5em; font-family: ui-monospace, monospace; font-size: .9em; white-space: pre-wrap; overflow-wrap: anywhere; }
#scroll { overflow: auto; max-height: 55vh; }
table { border-collapse: collapse; width: 100%; font-size: .88em; } th, td { text-align: left; vertical-align: top; padding: .15rem .5rem; border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
.by-lane { table-layout: fixed; } .by-lane th:first-child { width: 5.5rem; }
th { position: sticky; top: 0; z-index: 1; background: Canvas; } td:first-child { white-space: nowrap; font-variant-numeric: tabular-nums; opacity: .75; }
tbody tr { cursor: pointer; } tr.picked { outline: 2px solid var(--pick); outline-offset: -2px; } tr.hit { background: #d4a72c33; }
#tables table { margin-top: 1rem; } #tables caption { text-align: left; font-weight: bold; } #tables td { font-family: ui-monospace, monospace; white-space: normal; opacity: 1; }
#tables tbody tr { cursor: auto; } #tables pre { white-space: pre-wrap; overflow-wrap: anywhere; }
tr.error td, tr.verdict td { color: var(--bad); } small { opacity: .75; }
@media (max-width: 60rem) { main { flex-direction: column; } aside { width: auto; } nav { max-height: 12rem; } }
`;

/** Draws the lanes of one section, and lists the events around the selected one. */
export const timelineScript = `(() => {
  const sections = JSON.parse(document.getElementById('sections').textContent);
  const element = (id) => document.getElementById(id);
  const canvas = element('lanes');
  const colours = { call: '#218bff', wait: '#d4a72c', error: '#cf222e', state: '#8c959f', fault: '#bf3989', verdict: '#cf222e', note: '#2da44e' };
  const rowHeight = 24, top = 20, maxRows = 300, maxColumns = 8;
  let section, picked = 0, hits = [], from = 0, to = 1, left = 80;

  const make = (tag, text, className) => {
    const made = document.createElement(tag);
    if (text !== undefined) made.textContent = text;
    if (className) made.className = className;
    return made;
  };
  const endOf = (event) => event.untilMs ?? event.atMs;
  const lengthOf = () => section.events.reduce((max, event) => Math.max(max, endOf(event)), 0) || 1;
  const time = (ms) => ms >= 10000 ? (ms / 1000).toFixed(2) + ' s' : ms.toFixed(ms < 100 ? 1 : 0) + ' ms';
  const describe = (event) => section.lanes[event.lane] + ' at ' + time(event.atMs)
    + (event.untilMs === undefined ? '' : ', for ' + time(event.untilMs - event.atMs)) + ': ' + event.text + (event.detail ? ' \\u2192 ' + event.detail : '');

  const open = (at) => {
    section = sections[at];
    [...element('list').children].forEach((button, place) => button.setAttribute('aria-current', String(place === at)));
    element('title').textContent = section.title;
    const facts = ['message', 'place', 'source', 'statement', 'expected', 'actual'].filter((name) => section.failure?.[name] !== undefined);
    if (section.failure?.source !== undefined && section.failure.source === section.failure.statement) facts.splice(facts.indexOf('statement'), 1);
    element('failure').hidden = facts.length === 0;
    element('failure').replaceChildren(...facts.flatMap((name) => [make('dt', { message: 'failure', place: 'at' }[name] ?? name), make('dd', section.failure[name], name)]));
    element('warnings').hidden = !section.warnings?.length;
    element('warnings').replaceChildren(...(section.warnings ?? []).map((text) => make('li', text)));
    element('explanation').hidden = !section.explanation;
    element('explanation').textContent = section.explanation ?? '';
    element('tables').replaceChildren(...(section.tables ?? []).flatMap(({ caption, head, rows, footer }) => {
      const table = make('table');
      table.append(make('caption', caption));
      table.createTHead().insertRow().append(...head.map((name) => make('th', name)));
      const body = table.createTBody();
      for (const cells of rows) body.insertRow().append(...cells.map((cell) => make('td', cell)));
      body.lastChild?.classList.add('verdict');
      return footer ? [table, make('pre', footer)] : [table];
    }));
    const verdict = section.events.findIndex(({ kind }) => kind === 'verdict');
    picked = section.opensAt ?? Math.max(0, verdict);
    find();
    const all = lengthOf();
    const around = section.events[picked]?.atMs ?? 0;
    const width = section.events.length > 400 ? all * Math.max(200 / section.events.length, .01) : all * 1.02;
    show(width >= all ? 0 : around - width * .7, width);
    pick(picked, false);
  };
  const show = (start, width) => {
    const all = lengthOf() * 1.02;
    const span = Math.min(Math.max(width, all / 1e5, .01), all);
    from = Math.min(Math.max(0, start), all - span);
    to = from + span;
    draw();
  };
  const zoom = (factor, at = section.events[picked]?.atMs ?? (from + to) / 2) => {
    const around = at < from || at > to ? (from + to) / 2 : at;
    show(around - (around - from) * factor, (to - from) * factor);
  };
  const x = (ms) => left + (ms - from) / (to - from) * (canvas.clientWidth - left - 8);

  const draw = () => {
    const ratio = devicePixelRatio || 1;
    const width = canvas.clientWidth, height = top + section.lanes.length * rowHeight + 4;
    canvas.style.height = height + 'px';
    canvas.width = width * ratio;
    canvas.height = height * ratio;
    const context = canvas.getContext('2d');
    context.scale(ratio, ratio);
    context.font = '12px system-ui, sans-serif';
    const ink = getComputedStyle(document.body).color;
    left = Math.min(width / 3, 16 + Math.max(...section.lanes.map((lane) => context.measureText(lane).width), 40));
    context.fillStyle = ink;
    context.textBaseline = 'middle';
    const ticks = Math.max(2, Math.floor((width - left) / 110));
    for (let tick = 0; tick <= ticks; tick++) {
      const ms = from + (to - from) * tick / ticks;
      context.globalAlpha = .15;
      context.fillRect(x(ms), top, 1, height);
      context.globalAlpha = .8;
      if (tick < ticks) context.fillText(time(ms), x(ms) + 3, top / 2);
    }
    section.lanes.forEach((lane, row) => {
      context.globalAlpha = .9;
      context.fillText(lane, 6, top + (row + .5) * rowHeight, left - 12);
      context.globalAlpha = .15;
      context.fillRect(0, top + (row + 1) * rowHeight, width, 1);
    });
    const found = new Set(hits);
    section.events.forEach((event, at) => {
      if (endOf(event) < from || event.atMs > to) return;
      const start = Math.max(left, x(event.atMs));
      const wide = Math.max(3, Math.min(width, x(endOf(event))) - start);
      const up = top + event.lane * rowHeight + 4;
      context.globalAlpha = hits.length > 0 && !found.has(at) && at !== picked ? .25 : event.kind === 'state' ? .45 : .85;
      context.fillStyle = colours[event.kind];
      context.fillRect(start, up, wide, rowHeight - 8);
      if (wide > 40) {
        context.save();
        context.beginPath();
        context.rect(start, up, wide - 3, rowHeight);
        context.clip();
        context.globalAlpha = 1;
        context.fillStyle = event.kind === 'state' ? ink : '#fff';
        context.fillText(event.text, start + 4, up + rowHeight / 2 - 4);
        context.restore();
      }
      if (at === picked) {
        context.globalAlpha = 1;
        context.strokeStyle = ink;
        context.lineWidth = 2;
        context.strokeRect(start - 1, up - 2, wide + 2, rowHeight - 4);
      }
    });
    context.globalAlpha = 1;
  };

  const list = () => {
    const columns = section.lanes.length <= maxColumns;
    const head = make('tr');
    for (const name of columns ? ['time', ...section.lanes] : ['time', 'lane', 'event']) head.append(make('th', name));
    element('events').className = columns ? 'by-lane' : '';
    element('events').tHead.replaceChildren(head);
    const first = Math.max(0, Math.min(picked - maxRows / 2, section.events.length - maxRows));
    const found = new Set(hits);
    element('events').tBodies[0].replaceChildren(...section.events.slice(first, first + maxRows).map((event, place) => {
      const at = first + place;
      const row = make('tr', undefined, event.kind + (at === picked ? ' picked' : '') + (found.has(at) ? ' hit' : ''));
      row.append(make('td', time(event.atMs)));
      const what = make('td', event.text);
      if (event.detail) what.append(make('br'), make('small', event.detail));
      if (columns) section.lanes.forEach((_, lane) => row.append(lane === event.lane ? what : make('td')));
      else row.append(make('td', section.lanes[event.lane]), what);
      row.onclick = () => pick(at, true);
      return row;
    }));
  };

  const pick = (at, follow = true) => {
    const event = section.events[at];
    element('selected').textContent = event ? describe(event) : 'No events';
    picked = at;
    if (event && follow && (event.atMs < from || event.atMs > to)) show(event.atMs - (to - from) / 2, to - from);
    else draw();
    list();
    const row = document.querySelector('tr.picked');
    if (row) element('scroll').scrollTop = row.offsetTop - element('scroll').clientHeight / 2;
  };
  const step = (by) => pick(Math.min(Math.max(0, picked + by), section.events.length - 1));

  const find = () => {
    const words = element('search').value.toLowerCase().split(/\\s+/).filter(Boolean);
    hits = words.length === 0 ? [] : section.events.flatMap((event, at) => {
      const text = (section.lanes[event.lane] + ' ' + event.text + ' ' + (event.detail ?? '')).toLowerCase();
      return words.every((word) => text.includes(word)) ? [at] : [];
    });
    element('found').textContent = words.length === 0 ? '' : hits.length + ' found';
  };

  element('search').oninput = () => {
    find();
    if (hits.length > 0 && !hits.includes(picked)) pick(hits.find((at) => at > picked) ?? hits[0]);
    else pick(picked);
  };
  element('tools').onsubmit = (event) => {
    event.preventDefault();
    if (hits.length > 0) pick(hits.find((at) => at > picked) ?? hits[0]);
  };
  element('next').onclick = () => step(1);
  element('previous').onclick = () => step(-1);
  element('in').onclick = () => zoom(.5);
  element('out').onclick = () => zoom(2);
  element('all').onclick = () => show(0, Infinity);
  addEventListener('keydown', (event) => {
    if (event.target === element('search') || event.target === element('status')) return;
    if (event.key === 'ArrowRight') step(1);
    else if (event.key === 'ArrowLeft') step(-1);
    else return;
    event.preventDefault();
  });
  canvas.addEventListener('wheel', (event) => {
    event.preventDefault();
    const at = from + (event.offsetX - left) / (canvas.clientWidth - left - 8) * (to - from);
    if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) show(from + event.deltaX / canvas.clientWidth * (to - from), to - from);
    else zoom(event.deltaY > 0 ? 1.25 : .8, at);
  }, { passive: false });
  canvas.onclick = (event) => {
    const lane = Math.floor((event.offsetY - top) / rowHeight);
    let best = -1, nearest = 12;
    section.events.forEach((one, at) => {
      if (one.lane !== lane) return;
      const far = Math.max(0, x(one.atMs) - event.offsetX, event.offsetX - x(endOf(one)));
      if (far < nearest || (far === nearest && one.kind !== 'state')) { best = at; nearest = far; }
    });
    if (best >= 0) pick(best, false);
  };
  addEventListener('resize', draw);

  element('list').append(...sections.map(({ title, outcome }, at) => {
    const button = make('button', title, outcome);
    button.onclick = () => open(at);
    return button;
  }));
  const filters = {
    all: () => true,
    failed: ({ outcome }) => outcome === 'failed',
    passed: ({ outcome }) => outcome === 'passed',
    skipped: ({ outcome }) => outcome === 'skipped',
    'with warnings': ({ warnings }) => warnings?.length > 0,
  };
  element('status').append(...Object.entries(filters).map(([value, holds]) => {
    const count = sections.filter(holds).length;
    return Object.assign(make('option', value + ' (' + count + ')'), { value, disabled: count === 0 });
  }));
  element('status').onchange = () => {
    const holds = filters[element('status').value];
    [...element('list').children].forEach((button, at) => { button.hidden = !holds(sections[at]); });
    if (!holds(section)) open(sections.findIndex(holds));
  };
  element('tests').hidden = sections.length < 2;
  if (sections.length > 0) open(Math.max(0, sections.findIndex(({ outcome }) => outcome === 'failed')));
  else element('title').textContent = 'No tests ran';
})();
`;
