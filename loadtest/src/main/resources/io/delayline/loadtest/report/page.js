// The page, from the answers down to every run.

const sides = JSON.parse(document.getElementById('measurements').textContent);
const measurements = sides.map(side => side.measurement);
const isPair = sides.length > 1;

const sum = (list, value) => list.reduce((total, item) => total + value(item), 0);
const all = run => run.tiers.at(-1);

/** What must never happen to a record, counted; nothing where it did not. */
function faults(outcomes) {
  return ['lost', 'early', 'altered']
    .map(fault => [sum(outcomes, outcome => outcome[fault]), fault])
    .filter(([count]) => count > 0)
    .map(([count, fault]) => `${number(count)} ${fault}`)
    .join(', ');
}

/** By the promise that practically all come within 2 s. */
function quality({runs}) {
  const outcomes = runs.map(run => run.outcome);
  const sent = sum(outcomes, outcome => outcome.sent);
  if (sent === 0) return {short: 'Nothing was sent', long: []};
  const wrong = faults(outcomes);
  const onTime = Math.min(...runs.filter(all).map(run => all(run).within2Seconds));
  return {
    isGood: !wrong && onTime >= 0.999,
    short: wrong || `${percent(onTime)} within 2 s`,
    long: [
      wrong ? `${wrong}, of ${number(sent)} records.` : `Of ${number(sent)} records, none was lost, early or altered.`,
      ...runs.filter(all).map(run =>
        `${runs.length > 1 ? `${run.name}: ` : ''}p99 lateness ${number(all(run).p99)} ms, maximum `
        + `${number(all(run).max)} ms.`)],
  };
}

/** Whether most of the records were due in one second. Others are delivered as fast as they are due. */
const isBurst = ({outcome, seconds}) => Math.max(...seconds.map(second => second.due)) > outcome.delivered / 2;

const delivering = run => isBurst(run)
  ? {rate: run.outcome.drainPerSecond, how: 'Burst drain rate'}
  : {rate: run.outcome.peakPerSecond, how: 'Peak delivery rate'};

/** The limit shows where more was due than could be delivered on time. */
function limit({runs}) {
  const among = name => runs.length > 1 ? ` in ‘${name}’` : '';
  const most = (runs, rate) => runs.toSorted((a, b) => rate(b) - rate(a))[0];
  const delivered = runs.filter(run => run.outcome.delivered > 0);
  if (delivered.length === 0) return {short: 'Not measured', long: []};
  const late = delivered.filter(run => all(run).within100Millis < 0.99);
  if (late.length === 0) {
    const {name, outcome} = most(delivered, run => run.outcome.peakPerSecond);
    return {short: 'Not reached', long: [
      `99 % were delivered within 100 ms, with up to ${number(outcome.peakPerSecond)} records per second${among(name)}.`]};
  }
  const run = most(late, run => delivering(run).rate);
  const {rate, how} = delivering(run);
  return {
    short: `${number(rate)} records per second`,
    long: [`${how}${among(run.name)}; ${percent(1 - all(run).within100Millis)} were more than 100 ms late.`],
  };
}

/** What a path of a run cost; nothing where no record took it or nobody counted. */
const costOf = (run, path) => run?.cost?.[path]?.sqsCalls > 0 ? run.cost[path] : undefined;
const WAYS = [['shortPath', 'Short delays (SQS only)'], ['longPath', 'Long delays (DynamoDB and SQS, without later deletes)']];

function bill({runs}) {
  const ways = WAYS.map(([path, name]) => {
    const usd = runs.map(run => costOf(run, path)?.usdPerMillion).filter(isNumber).toSorted((a, b) => a - b);
    return {name, usd, median: usd[Math.floor((usd.length - 1) / 2)]};
  }).filter(way => way.usd.length > 0);
  return {
    short: ways.length ? `${ways.map(way => price(way.median)).join(' to ')} USD per million records` : 'Not measured',
    long: ways.map(({name, usd, median}) => `${name}: ${price(median)}`
      + (usd[0] < usd.at(-1) ? `, the median of ${price(usd[0])} to ${price(usd.at(-1))}.` : '.')),
  };
}

function answers({name, measurement}, i) {
  const {machine} = measurement;
  const answer = (question, {isGood, short, long}) => element('div', {},
    element('h2', {}, question),
    element('p', {class: 'short'}, isGood == null ? null : mark(isGood), short),
    long.filter(Boolean).map(sentence => element('p', {}, sentence)));
  return element('section', {class: 'answers'},
    element('p', {class: 'source'},
      isPair ? element('span', {class: 'letter'}, LETTERS[i]) : null,
      element('strong', {}, name), `, ${moment(measurement.startedAt)}. `,
      `${machine.processor}, ${machine.cores} cores, ${number(machine.memoryMib)} MiB, Java ${machine.java}. `,
      `${measurement.services}. `, element('code', {}, measurement.command)),
    answer('Result', quality(measurement)),
    answer('Throughput limit', limit(measurement)),
    answer('Request cost', bill(measurement)));
}

const mark = isGood => element('span', {class: isGood ? 'good' : 'bad'}, isGood ? '✓ ' : '✗ ');

const runs = matched(measurements.map(measurement => measurement.runs), run => run.name)
  .map((run, i) => ({...run, link: `#run-${i + 1}`}));

const LATENESS = [
  {label: 'Median', unit: 'ms', is: 'more', good: -1, of: tier => tier?.p50},
  {label: 'p95', unit: 'ms', is: 'more', good: -1, of: tier => tier?.p95},
  {label: 'p99', unit: 'ms', good: -1, of: tier => tier?.p99},
  {label: 'p99.9', unit: 'ms', is: 'more', good: -1, of: tier => tier?.p999},
  {label: 'Max', unit: 'ms', good: -1, of: tier => tier?.max},
  {label: 'Within', unit: '100 ms', is: 'more text', of: tier => tier?.within100Millis, show: percent},
  {label: 'Within', unit: '2 s', is: 'text', of: tier => tier?.within2Seconds, show: percent},
];

const overview = () => table('Run', [
  {label: 'Records', is: 'more', of: run => run.outcome.sent},
  {label: 'Lost, early', unit: 'or altered', is: 'text', of: run => faults([run.outcome]),
    show: wrong => wrong ? [mark(false), wrong] : '0'},
  {label: 'Duplicates', is: 'more', good: -1, of: run => run.outcome.duplicates},
  ...LATENESS.filter(column => ['Median', 'p99', 'Max'].includes(column.label))
    .map(column => ({...column, of: run => column.of(all(run))})),
  {label: 'Intake', unit: 'records/s', is: 'more', good: 1, of: run => run.outcome.intakePerSecond},
  {label: 'Peak', unit: 'records/s', is: 'more', good: 1, of: run => run.outcome.peakPerSecond},
  {label: 'Drain rate', unit: 'records/s', good: 1, of: run => isBurst(run) ? run.outcome.drainPerSecond : undefined},
], runs);

function costs() {
  const things = WAYS.flatMap(([path, group]) => runs.map(run => ({
    ...run, group, sides: run.sides.map(side => costOf(side, path)),
  }))).filter(thing => thing.sides.some(Boolean));
  const each = (label, unit, of, is = 'bar') => ({label, unit, is, good: -1, of, show: aligned});
  return table('Per record', [
    each('USD', 'per million', path => path.usdPerMillion),
    each('SQS', 'calls', path => path.sqsCalls),
    each('SQS', 'billed', path => path.sqsUnits, 'bar more'),
    each('Table', 'calls', path => path.tableCalls),
    each('Table', 'write units', path => path.writeUnits, 'bar more'),
    each('Table', 'read units', path => path.readUnits, 'bar more'),
  ], things);
}

function plots(runs) {
  const shown = runs.map(run => run && plotsOf(run));
  const figures = shown.find(Boolean).flatMap((_, i) => {
    const axes = axesOf(shown.filter(Boolean).map(plots => plots[i]));
    return shown.map((plots, k) => plots
      ? figure(plots[i], axes, isPair ? LETTERS[k] : null)
      : element('figure', {}, i ? null : element('p', {class: 'none'}, `${LETTERS[k]} has no such run.`)));
  });
  return element('div', {class: isPair ? 'plots pair' : 'plots'}, figures);
}

function details(run) {
  const any = run.sides.find(Boolean);
  const replicas = any.replicas ? ` ${any.replicas === 1 ? 'One replica' : `${any.replicas} replicas`}.` : '';
  return element('section', {class: 'run', id: run.link.slice(1)},
    element('h2', {}, run.name),
    element('p', {}, `${any.workload}.${replicas}`),
    element('div', {class: 'tables'},
      table('Delay', LATENESS, matched(run.sides.map(side => side?.tiers ?? []), tier => tier.name))),
    plots(run.sides));
}

const section = (title, content, note = '') => content
  ? element('section', {}, element('h2', {}, title), content, element('p', {class: 'explained'}, note)) : null;

document.getElementById('page').replaceChildren(...[
  element('h1', {}, 'Delayline load test report'),
  ...sides.map(answers),
  section('Runs', overview(), 'Drain rate: deliveries per second after the due time, for bursts only.'),
  section('Cost', costs(), 'Requests counted by the replicas, divided by the number of records. '
    + 'Tasks, storage and idle requests are excluded; loadtest/capacity estimates the '
    + 'monthly bill.'),
  ...runs.map(details),
].filter(Boolean));
