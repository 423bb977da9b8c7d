// One line chart over time, with a mark for each failover.
import {t} from './i18n.js';
import {bytes, minute, moment} from './words.js';

const {h} = window.preact;
const {useEffect, useRef} = window.preactHooks;

function colour(name) {
  const probe = document.createElement('span');
  probe.style.color = `var(--${name})`;
  document.body.append(probe);
  const value = getComputedStyle(probe).color;
  probe.remove();
  return value;
}

function drawMarks({ctx, chartArea: area, scales}, marks, ink) {
  ctx.save();
  Object.assign(ctx, {strokeStyle: ink, fillStyle: ink, lineWidth: 1, font: '11px system-ui, sans-serif'});
  ctx.setLineDash([4, 3]);
  const label = t('Failover');
  const width = ctx.measureText(label).width;
  let free = 0;
  for (const x of marks.map(at => scales.x.getPixelForValue(at))) {
    ctx.stroke(new Path2D(`M${x} ${area.top}V${area.bottom}`));
    const left = Math.min(x - width / 2, area.right - width);
    if (left > free) {
      ctx.fillText(label, left, area.top - 4);
      free = left + width + 6;
    }
  }
  ctx.restore();
}

/** Ticks at round times of the local clock. */
function roundTicks(axis, every) {
  const zone = new Date().getTimezoneOffset() * 60_000;
  axis.ticks = [];
  for (let value = Math.ceil((axis.min - zone) / every) * every + zone; value <= axis.max; value += every) axis.ticks.push({value});
}

/** lines are {label, colour, latest, data}; marks are times, oldest first. To follow a change of colours, give it another key. */
export function LineChart({id, title, format, fromZero, lines, marks, from, to, tickMillis}) {
  const canvas = useRef(null);
  const chart = useRef(null);
  const currentMarks = useRef(marks);
  currentMarks.current = marks;
  useEffect(() => {
    const [text, line, alert] = ['soft', 'line', 'alert'].map(colour);
    chart.current = new window.Chart(canvas.current, {
      type: 'line',
      data: {datasets: []},
      plugins: [{id: 'failovers', afterDatasetsDraw: drawn => drawMarks(drawn, currentMarks.current, alert)}],
      options: {
        animation: false, maintainAspectRatio: false, parsing: false, normalized: true,
        layout: {padding: {top: 16}},
        interaction: {mode: 'nearest', axis: 'x', intersect: false},
        elements: {point: {radius: 0}, line: {borderWidth: 1.5, borderJoinStyle: 'bevel'}},
        scales: {
          x: {type: 'linear', afterBuildTicks: axis => roundTicks(axis, tickMillis), ticks: {color: text, maxRotation: 0, callback: minute}, grid: {color: line}},
          y: {beginAtZero: fromZero, ticks: {color: text, maxTicksLimit: 5, precision: 0, callback: value => format(value)}, grid: {color: line}},
        },
        plugins: {
          legend: false,
          tooltip: {callbacks: {title: items => moment(items[0].parsed.x), label: item => `${item.dataset.label}: ${format(item.parsed.y)}`}},
        },
      },
    });
    return () => chart.current.destroy();
  }, []);
  useEffect(() => {
    const {data, options} = chart.current;
    Object.assign(options.scales.x, {min: from, max: to});
    if (format === bytes) {
      const peak = Math.max(4, ...lines.flatMap(line => line.data.map(point => point.y || 0)));
      options.scales.y.ticks.stepSize = 2 ** Math.ceil(Math.log2(peak / 4));
    }
    data.datasets = lines.map((line, i) =>
      Object.assign(data.datasets[i] || {}, {label: line.label, data: line.data, borderColor: line.colour, backgroundColor: line.colour}));
    chart.current.update('none');
  });
  return h('section', {class: 'panel chart', 'data-chart': id, 'data-marks': marks.length},
    h('h2', null, title),
    h('div', {class: 'canvas'}, h('canvas', {ref: canvas, role: 'img', 'aria-label': title})),
    h('ul', {class: 'legend'}, lines.map(line =>
      h('li', null, h('i', {style: {background: line.colour}}), line.label, h('b', null, format(line.latest))))));
}
