// One line chart over time, with a mark for each failover.
import {t} from './i18n.js';
import {clock, date, day, fineClock, fineMoment, isThisYear, minute, moment} from './words.js';

const {h} = window.preact;
const {useEffect, useRef, useState} = window.preactHooks;

const TICK_SECONDS = [0.001, 0.01, 0.1, 0.5, 1, 2, 5, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600];
const TICKS_MAX = 5;
const DAY_MILLIS = 86_400_000;
/** A shorter drag is a click. */
const DRAG_PIXELS_MIN = 8;
/** Up to this many samples are marked with dots. */
const DOTS_MAX = 60;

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
  Object.assign(ctx, {strokeStyle: ink, fillStyle: ink, lineWidth: 1, font: `11px ${getComputedStyle(document.body).fontFamily}`});
  ctx.setLineDash([4, 3]);
  const label = t('ui.failover');
  const width = ctx.measureText(label).width;
  let free = 0;
  for (const x of marks.filter(at => at >= scales.x.min && at <= scales.x.max).map(at => scales.x.getPixelForValue(at))) {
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
function roundTicks(axis) {
  const least = (axis.max - axis.min) / TICKS_MAX;
  const every = TICK_SECONDS.map(seconds => 1000 * seconds).find(millis => millis >= least) ?? DAY_MILLIS * Math.ceil(least / DAY_MILLIS);
  const zone = new Date().getTimezoneOffset() * 60_000;
  axis.ticks = [];
  for (let value = Math.ceil((axis.min - zone) / every) * every + zone; value <= axis.max; value += every) axis.ticks.push({value});
}

/** lines are {label, colour, latest, data}; marks are times, oldest first. To follow a change of colours, give it another key. */
export function LineChart({id, title, format, binary, max, fromZero = true, fractions, samples, lines, marks, from, to, onZoom, empty}) {
  const [drag, setDrag] = useState(null);
  const canvas = useRef(null);
  const chart = useRef(null);
  const currentMarks = useRef(marks);
  currentMarks.current = marks;
  useEffect(() => {
    const [text, line, alert] = ['soft', 'line', 'alert'].map(colour);
    window.Chart.defaults.font.family = getComputedStyle(document.body).fontFamily;
    const time = function (at) {
      if (this.max - this.min > TICKS_MAX * 1000 * TICK_SECONDS.at(-1)) return isThisYear(this.min) && isThisYear(this.max) ? day(at) : date(at);
      if (this.max - this.min <= TICKS_MAX * 500) return fineClock(at);
      return this.max - this.min <= 150_000 ? clock(at) : minute(at);
    };
    chart.current = new window.Chart(canvas.current, {
      type: 'line',
      data: {datasets: []},
      plugins: [{id: 'failovers', afterDatasetsDraw: drawn => drawMarks(drawn, currentMarks.current, alert)}],
      options: {
        animation: false, maintainAspectRatio: false, parsing: false, normalized: true,
        layout: {padding: {top: 16}},
        interaction: {mode: 'nearest', axis: 'x', intersect: false},
        elements: {point: {radius: 0}, line: {borderWidth: 1.75, borderJoinStyle: 'round'}},
        scales: {
          x: {type: 'linear', afterBuildTicks: roundTicks, ticks: {color: text, maxRotation: 0, callback: time}, grid: {display: false}, border: {color: line}},
          y: {beginAtZero: fromZero, max, border: {display: false}, ticks: {color: text, maxTicksLimit: 5, precision: fractions ? undefined : 0, callback: value => format(value)}, grid: {color: line}},
        },
        plugins: {
          legend: false,
          tooltip: {callbacks: {title: items => (fractions ? fineMoment : moment)(items[0].parsed.x), label: item => `${item.dataset.label}: ${format(item.parsed.y)}`}},
        },
      },
    });
    return () => chart.current.destroy();
  }, []);
  useEffect(() => {
    const {data, options} = chart.current;
    Object.assign(options.scales.x, {min: from, max: to});
    if (binary) {
      const peak = Math.max(4, ...lines.flatMap(line => line.data.map(point => (point.x >= from && point.x <= to && point.y) || 0)));
      options.scales.y.ticks.stepSize = 2 ** Math.ceil(Math.log2(peak / 4));
    }
    data.datasets = lines.map((line, i) =>
      Object.assign(data.datasets[i] || {}, {label: line.label, data: line.data, pointRadius: line.data.length <= (samples ? DOTS_MAX : 1) ? 3 : 0, borderColor: line.colour,
        pointBackgroundColor: line.colour, backgroundColor: lines.length === 1 ? `${line.colour}22` : line.colour, fill: lines.length === 1 ? 'start' : false}));
    chart.current.update('none');
  }, [lines, from, to]);
  const pixel = event => event.clientX - canvas.current.getBoundingClientRect().left;
  const selecting = {
    onPointerDown: event => {
      event.target.setPointerCapture(event.pointerId);
      setDrag([pixel(event), pixel(event)]);
    },
    onPointerMove: event => drag && setDrag([drag[0], pixel(event)]),
    onPointerCancel: () => setDrag(null),
    onPointerUp: event => {
      const ends = drag && [drag[0], pixel(event)].sort((a, b) => a - b);
      setDrag(null);
      if (ends && ends[1] - ends[0] >= DRAG_PIXELS_MIN) onZoom(...ends.map(x => chart.current.scales.x.getValueForPixel(x)));
    },
  };
  return h('section', {class: 'panel chart', 'data-chart': id, 'data-marks': marks.length},
    h('h2', null, title),
    h('div', {class: 'canvas'}, h('canvas', {ref: canvas, role: 'img', 'aria-label': title, ...selecting}),
      drag && h('i', {class: 'selection', style: {left: `${Math.min(...drag)}px`, width: `${Math.abs(drag[1] - drag[0])}px`}}),
      lines.length === 0 && h('p', {class: 'hint'}, empty)),
    h('ul', {class: 'legend'}, lines.map(line =>
      h('li', null, h('i', {style: {background: line.colour}}), line.label, h('b', null, format(line.latest))))));
}
