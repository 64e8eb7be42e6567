// Tables compare: each thing has a line for every measurement and, of two, one for the change between them.

const LETTERS = ['A', 'B'];

/**
 * @param head of the column with the names
 * @param columns label, unit, of(side) and show(value); `is` tells 'text', 'more' (only where there is room) or 'bar';
 *     `good` is 1 where more is better and -1 where less is
 * @param things name, sides (one for each measurement, undefined where it has none), perhaps group and link
 */
function table(head, columns, things) {
  if (things.length === 0) return null;
  const isPair = things[0].sides.length > 1;
  const width = columns.length + (isPair ? 2 : 1);
  const sides = things.flatMap(thing => thing.sides.filter(Boolean));
  const scales = columns.map(column => Math.max(...sides.map(column.of).filter(isNumber)));
  const heads = columns.map(({label, unit, is}) =>
    element('th', {scope: 'col', class: is}, label, unit ? element('small', {}, unit) : null));

  const bodies = things.map((thing, i) => {
    const lines = thing.sides.map((side, k) =>
      element('tr', {}, isPair ? element('td', {class: 'side'}, LETTERS[k]) : null, cells(columns, side, scales)));
    if (isPair && thing.sides.every(Boolean)) lines.push(...changes(columns, thing.sides));
    const name = thing.link ? element('a', {href: thing.link}, thing.name) : thing.name;
    lines[0].prepend(element('th', {scope: 'row', rowspan: lines.length}, name));
    const group = thing.group && thing.group !== things[i - 1]?.group
      ? element('tr', {class: 'group'}, element('th', {colspan: width, scope: 'rowgroup'}, thing.group)) : null;
    return element('tbody', {}, group, lines);
  });
  return element('table', {},
    element('thead', {},
      element('tr', {}, element('th', {scope: 'col'}, head), isPair ? element('td', {}) : null, heads)),
    bodies);
}

/** What one measurement has in each column; a bar is as long as its value is, of the greatest in its column. */
function cells(columns, side, scales) {
  return columns.map(({of, show = number, is}, i) => {
    const cell = element('td', {class: is}, side ? show(of(side), side) : '–');
    if (side && is?.includes('bar') && of(side) > 0) cell.style.setProperty('--share', of(side) / scales[i]);
    return cell;
  });
}

/** A line of what changed from one measurement to the other, if anything did. */
function changes(columns, [from, to]) {
  const changed = columns.map(({of, is = '', good}) => {
    const isWorse = good && (of(to) - of(from)) * good < -0.1 * Math.abs(of(from));
    return element('td', {class: isWorse ? `${is} worse` : is}, is.includes('text') ? '' : change(of(from), of(to)));
  });
  return changed.some(cell => cell.textContent)
    ? [element('tr', {class: 'change'}, element('td', {class: 'side'}, '±'), changed)] : [];
}

/** The same things of all measurements side by side, by name. */
function matched(lists, nameOf) {
  const things = new Map();
  lists.forEach((list, k) => {
    for (const item of list) {
      const name = nameOf(item);
      if (!things.has(name)) things.set(name, {name, sides: lists.map(() => undefined)});
      things.get(name).sides[k] = item;
    }
  });
  return [...things.values()];
}
