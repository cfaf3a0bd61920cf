/** The Eta template of the workload report. `=` escapes its value. `~` is only for markup from this package. */
export const reportTemplate = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Workload report: <%= it.result.target %></title>
<style><%~ it.chartStyle %></style>
<style><%~ it.pageStyle %></style>
</head>
<body>
<header class="<%= it.result.ok && !it.result.interrupted ? 'held' : 'violated' %>">
<h1><%= it.headline.verdict %></h1>
<dl><% it.headline.figures.forEach(([value, of]) => { %><div><dt><%= value %></dt><dd><%= of %></dd></div><% }) %></dl>
<% if (it.headline.note) { %><p><%= it.headline.note %></p><% } %>
<% if (it.headline.stall) { %><p>Worst stall: <%= it.headline.stall %></p><% } %>
<% if (it.result.failure && !it.headline.verdict.endsWith(it.result.failure)) { %><p class="violated">Stopped: <%= it.result.failure %></p><% } %>
<% if (it.result.cleanupFailure) { %><p class="unknown">Warning: <%= it.result.cleanupFailure %></p><% } %>
<p class="about"><%= it.result.target %>, <%= it.result.seconds.toFixed(1) %> s<%= it.result.interrupted ? ', interrupted' : '' %>. Rerun: <code><%= it.result.replay %></code></p>
</header>
<% const broken = it.result.workloads.flatMap((row) => row.invariants.filter(({ result }) => result !== 'held').map((invariant) => ({ row, invariant }))); %>
<% if (broken.length > 0) { %><h2>Invariants that did not hold</h2>
<ul class="invariants"><% broken.forEach(({ row, invariant }) => { %>
<li class="<%= invariant.result %>"><b><%= invariant.result %></b> <%= row.mode %> <%= row.name %>: <%= invariant.title ?? invariant.name %> <small><%= invariant.detail %></small><% invariant.findings.forEach((finding) => { %><pre><%= finding %></pre><% }) %></li><% }) %>
</ul><% } %>
<h2>Workloads</h2>
<div class="scroll"><table>
<thead><tr><th>workload</th><th>verdict</th><th>calls</th><th>calls/s</th><th>p50 ms</th><th>p99 ms</th><th>max ms</th><th>worst stall</th><th>retries</th><th>conflicts</th><th>outcome unknown</th><th>failed</th></tr></thead>
<tbody><% it.result.workloads.forEach((row, at) => { %>
<tr><th><a href="#workload-<%= at %>"><%= row.mode %> <%= row.name %></a> <small><%= row.title %></small></th><% const verdict = it.verdictOf(row); %><td class="<%= verdict.result %>"><b><%= verdict.text %></b></td><td><%= it.counted(row.operations) %></td><td><%= it.counted(Math.round(row.operationsPerSecond)) %></td><td><%= row.latency.p50Ms.toFixed(1) %></td><td><%= row.latency.p99Ms.toFixed(1) %></td><td><%= row.latency.maxMs.toFixed(0) %></td><td><%= row.stall.ms.toFixed(0) %> ms</td><td><%= it.counted(row.attempts.retries) %></td><td><%= it.counted(row.conflicts) %></td><td><%= row.undetermined %></td><td><%= it.counted(row.failedCalls) %></td></tr><% }) %>
</tbody></table></div>
<p>Retries: <%= it.retries %></p>
<p>Failed calls: <%= it.failures %></p>
<% it.result.workloads.forEach((row, at) => { %>
<section id="workload-<%= at %>">
<h2><%= row.mode %> <%= row.name %>: <%= row.title %></h2>
<ul class="invariants"><% row.invariants.forEach((invariant) => { %>
<li class="<%= invariant.result %>"><b><%= invariant.result %></b> <%= invariant.title ?? invariant.name %> <small><%= invariant.detail %></small></li><% }) %>
</ul>
<div class="chart" id="throughput-<%= at %>" data-rates="<%= JSON.stringify(it.throughputOf(row)) %>" role="img" aria-label="calls per second over time"></div>
<div class="chart" id="latency-<%= at %>" role="img" aria-label="latency over time, on a logarithmic axis"></div>
<% if ((row.seconds - row.loadSeconds) * 1000 > row.stretchMs) { %><p class="about">The clients stopped making calls after <%= row.loadSeconds.toFixed(1) %> s. The last call finished after <%= row.seconds.toFixed(1) %> s.</p><% } %>
<% if (row.faults.length > 0) { %><details><summary><%= row.faults.length %> <%= row.faults.length === 1 ? 'fault' : 'faults' %></summary><ol><% row.faults.forEach((fault) => { %>
<li><%= (fault.atMs / 1000).toFixed(2) %><%= fault.untilMs ? ' to ' + (fault.untilMs / 1000).toFixed(2) : '' %> s: <%= fault.what %><%= fault.error ? ' (rejected: ' + fault.error + ')' : '' %></li><% }) %>
</ol></details><% } %>
</section><% }) %>
<script type="application/json" id="result"><%~ it.json %></script>
<script><%~ it.chartScript %></script>
<script><%~ it.pageScript %></script>
</body>
</html>
`;

export const pageStyle = `:root { color-scheme: light dark; --line: #8884; --good: #1a7f37; --bad: #cf222e; }
@media (prefers-color-scheme: dark) { :root { --good: #3fb950; --bad: #ff7b72; } }
body { font: 15px/1.5 system-ui, sans-serif; max-width: 76rem; margin: 0 auto; padding: 1rem; }
header { border-left: .4rem solid var(--good); padding-left: 1rem; } header.violated { border-color: var(--bad); }
h1 { font-size: 1.6rem; margin: 0; } header.held h1 { color: var(--good); } header.violated h1 { color: var(--bad); }
h2 { font-size: 1.1rem; margin-top: 2rem; }
dl { display: flex; flex-wrap: wrap; gap: .5rem 2.5rem; margin: .7rem 0; }
dt { font-size: 1.5rem; font-variant-numeric: tabular-nums; } dd { margin: 0; opacity: .75; }
.about { opacity: .75; overflow-wrap: anywhere; }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; width: 100%; }
th, td { padding: .3rem .5rem; border-bottom: 1px solid var(--line); text-align: right; font-weight: normal; vertical-align: bottom; }
td { white-space: nowrap; }
th:first-child { text-align: left; }
thead th { font-size: .85em; opacity: .75; }
a { color: inherit; }
.held b { color: var(--good); } .violated b, .unknown b, p.violated { color: var(--bad); }
.invariants { list-style: none; padding: 0; } .invariants li { padding: .2rem 0; }
small { opacity: .75; } pre { white-space: pre-wrap; overflow-wrap: anywhere; border-left: 3px solid var(--bad); padding-left: .7rem; }
.chart { margin: .5rem 0; }
.u-legend { font-size: .85em; }
`;

/** Draws throughput and latency over time. A fault is a labelled dashed line, shaded while it lasts. */
export const pageScript = `(() => {
  const result = JSON.parse(document.getElementById('result').textContent);
  const dark = matchMedia('(prefers-color-scheme: dark)').matches;
  const ink = dark ? '#c9d1d9' : '#24292f';
  const grid = { stroke: dark ? '#8883' : '#8882', width: 1 };
  const axis = (label, size) => ({ label, stroke: ink, grid, ticks: grid, size });
  const labelHeight = 14, maxLabelRows = 6;
  const font = (scale) => 11 * scale + 'px system-ui';
  const ruler = document.createElement('canvas').getContext('2d');
  ruler.font = font(1);
  // Each name takes the first row with space for it. If there is none, the fault's number refers to the list below the charts.
  const layOut = (faults, xOf, right) => {
    const ends = [];
    return faults.map((fault, at) => {
      const x = xOf(fault.atMs / 1000);
      for (const text of [at + 1 + ' ' + fault.what + (fault.error ? ' (rejected)' : ''), String(at + 1)]) {
        const width = ruler.measureText(text).width + 8;
        const left = Math.max(0, Math.min(x, right - width));
        const free = ends.findIndex((end) => end <= left);
        const row = free < 0 ? ends.length : free;
        if (row >= maxLabelRows) continue;
        ends[row] = left + width;
        return { text, left, row };
      }
      return undefined;
    });
  };
  const marks = (faults, rows) => (chart) => {
    const { ctx, bbox } = chart;
    const scale = devicePixelRatio;
    const xOf = (seconds) => chart.valToPos(seconds, 'x', true);
    const labels = layOut(faults, (seconds) => xOf(seconds) / scale, chart.width);
    ctx.save();
    ctx.strokeStyle = ctx.fillStyle = dark ? '#ff7b72' : '#cf222e';
    ctx.font = font(scale);
    ctx.textAlign = 'left';
    ctx.textBaseline = 'bottom';
    ctx.lineWidth = scale;
    ctx.setLineDash([4, 4]);
    faults.forEach((fault, at) => {
      const x = xOf(fault.atMs / 1000);
      if (x < bbox.left - 1 || x > bbox.left + bbox.width + 1) return;
      if (fault.untilMs) {
        ctx.globalAlpha = .08;
        ctx.fillRect(x, bbox.top, Math.min(xOf(fault.untilMs / 1000), bbox.left + bbox.width) - x, bbox.height);
        ctx.globalAlpha = 1;
      }
      ctx.beginPath();
      ctx.moveTo(x, bbox.top);
      ctx.lineTo(x, bbox.top + bbox.height);
      ctx.stroke();
      const label = labels[at];
      if (label && label.row < rows) ctx.fillText(label.text, label.left * scale, bbox.top - (2 + label.row * labelHeight) * scale);
    });
    ctx.restore();
  };
  const charts = [];
  const draw = (id, series, data, faults, label, isLogarithmic) => {
    const element = document.getElementById(id);
    const first = data[0][0] ?? 0;
    const last = Math.max(data[0].at(-1) ?? 1, ...faults.map(({ atMs }) => atMs / 1000));
    let chart;
    const render = () => {
      chart?.destroy();
      const width = element.clientWidth;
      const labels = layOut(faults, (seconds) => 80 + (seconds - first) / (last - first || 1) * (width - 105), width);
      const rows = Math.max(0, ...labels.map((one) => one ? one.row + 1 : 0));
      const values = (_, ticks) => ticks.map((tick) => tick === null ? '' : String(Number(tick.toPrecision(3))));
      chart = new uPlot({
        width, height: 220 + rows * labelHeight, padding: [12 + rows * labelHeight, 25, 0, 0], cursor: { sync: { key: id.split('-')[1] } },
        scales: { x: { time: false, min: first, max: last }, y: isLogarithmic ? { distr: 3 } : {} },
        series: [{ label: 'seconds' }, ...series],
        axes: [axis(undefined, 32), { ...axis(label, 60), labelSize: 20, ...(isLogarithmic && { values }) }],
        hooks: { draw: [marks(faults, rows)] },
      }, data, element);
    };
    render();
    charts.push(render);
  };
  result.workloads.forEach((row, at) => {
    const x = row.timeline.map((point) => point.atMs / 1000);
    const rate = JSON.parse(document.getElementById('throughput-' + at).dataset.rates);
    const of = (field) => row.timeline.map((point) => point.operations === 0 || !(point[field] > 0) ? null : point[field]);
    draw('throughput-' + at, [{ label: 'calls/s', stroke: '#218bff', width: 2 }], [x, rate], row.faults, 'calls/s');
    draw('latency-' + at, [{ label: 'p50 ms', stroke: '#2da44e', width: 2 }, { label: 'p99 ms', stroke: '#d4a72c', width: 2 }],
      [x, of('p50Ms'), of('p99Ms')], row.faults, 'ms (log scale)', true);
  });
  addEventListener('resize', () => charts.forEach((resize) => resize()));
})();
`;
