import { announceCount } from '../components/dead-letter-count.js';
import { useDismiss } from '../components/dismiss.js';
import {
  badge,
  empty,
  facts,
  heading,
  hint,
  link,
  loaded,
  notice,
  panel,
  table,
  time,
  userText,
} from '../components/elements.js';
import { changeButton, field, useSubmit } from '../components/forms.js';
import { NameProblems } from '../components/name-problems.js';
import { pager } from '../components/pager.js';
import { recordContent } from '../components/record.js';
import { resentError, useResend } from '../components/resend.js';
import { timeField } from '../components/time-field.js';
import { useQuery, useReloadOnChange } from '../lib/api.js';
import { count, plural } from '../lib/format.js';
import { navigate, url } from '../lib/router.js';
import { h, html, useEffect } from '../vendor/preact.js';

const SUBTITLE = 'Records that could not be delivered. Fix the cause, then resend them, or dismiss them.';
const PARTIAL =
  'Only the newest dead letters were read: at most 50,000 records of each partition, for 3 s. A very recent resend or dismissal can be missing. An action also covers older ones that match. “delayline dead-letters list” reads them all.';

/** @type {Record<Api['DeadLetter']['state'], {badge: () => Content, actions: ('Resend' | 'Dismiss' | 'Reopen')[]}>} */
const STATES = {
  OPEN: { badge: () => badge('warning', 'Open'), actions: ['Resend', 'Dismiss'] },
  RESENT: { badge: () => badge('good', 'Resent'), actions: [] },
  DISMISSED: { badge: () => badge('neutral', 'Dismissed'), actions: ['Reopen'] },
  UNKNOWN: {
    badge: () => [
      badge('neutral', 'Unknown'),
      hint('Only the newest records were read. “delayline dead-letters show” reads them all.'),
    ],
    actions: ['Resend', 'Dismiss', 'Reopen'],
  },
};

/** @param {ViewProps} props */
export function DeadLettersView(props) {
  return h(props.parameters.position ? DeadLetter : DeadLetterList, props);
}

/** @param {ViewProps} props */
function DeadLetterList({ session, parameters }) {
  const { code, target, since, cursor } = parameters;
  const filter = { code, target, since };
  const isFiltered = Object.values(filter).some((value) => value !== undefined);
  /** @type {Query<Api['DeadLetterPage']>} */
  const query = useReloadOnChange(useQuery(url('/api/dead-letters', { ...filter, cursor })));
  const resend = useResend();
  const dismiss = useDismiss();
  useEffect(() => {
    if (query.value && !isFiltered) announceCount(query.value);
  }, [query.value]);
  const { onSubmit } = useSubmit((fields) => {
    navigate(url('/dead-letters', { ...fields, code: fields.code?.trim().toUpperCase() }));
    query.reload();
  });

  /** @param {Api['DeadLetterPage']} page */
  function results({ asOf, total, resent, dismissed, groups, letters, next, complete }) {
    /** @type {(counts: {count: number, resent: number, dismissed: number}, selection: object, isAll?: boolean) => Content} */
    function actions(counts, selection, isAll) {
      const open = openCount(counts);
      /** @type {(verb: 'Resend' | 'Dismiss' | 'Reopen', amount: number) => Content} */
      const action = (verb, amount) =>
        amount > 0 &&
        changeButton(session, `${verb}${isAll ? ' all' : ''}${isAll && complete ? ` ${count(amount)}` : ''}…`, () => {
          const subject = `${complete || 'position' in selection ? '' : 'at least '}${plural(amount, 'dead letter')}`;
          const request = { ...filter, ...selection, until: asOf };
          if (verb === 'Resend') resend.ask(subject, request);
          else dismiss.ask(verb, subject, request);
        });
      return html`
        <div class="row actions">
          ${open === 0 && closedBadges(counts)}
          ${action('Resend', open)} ${action('Dismiss', open)} ${action('Reopen', counts.dismissed)}
        </div>
      `;
    }
    const partial = !complete && notice('warning', PARTIAL);
    if (total === 0) {
      return [
        target && h(NameProblems, { topic: target }),
        partial ||
          empty('No dead letters', isFiltered ? 'None matches this filter.' : 'The dead-letter topics are empty.'),
      ];
    }
    return [
      partial,
      panel(
        'By error and target',
        actions({ count: total, resent, dismissed }, {}, true),
        table(groups, [
          [
            'Error',
            (group) =>
              link(url('/dead-letters', { since, code: group.code, target: group.target }), errorCode(group.code)),
          ],
          ['Target', (group) => targetName(group.target)],
          [
            'Cause and fix',
            (group) => (openCount(group) === 0 && group.resent > 0 ? resentError(causes(group)) : causes(group)),
          ],
          ['Newest', (group) => time(group.last)],
          [
            'Open',
            (group) => [
              complete ? count(openCount(group)) : atLeast(openCount(group)),
              group.resent > 0 && hint(`${count(group.resent)} resent`),
              group.dismissed > 0 && hint(`${count(group.dismissed)} dismissed`),
            ],
            'right',
          ],
          ['Actions', (group) => actions(group, { code: group.code, target: group.target }), 'right'],
        ]),
      ),
      panel(
        'Records',
        `${complete ? count(total) : atLeast(total)} in total, newest first`,
        table(letters, [
          ['Rejected', (letter) => time(letter.time)],
          ['Position', ({ position }) => link(url('/dead-letters', { position }), userText(position))],
          ['Error', (letter) => errorCode(letter.code)],
          ['Target', (letter) => targetName(letter.target)],
          ['Id', (letter) => [userText(letter.id), letter.cancel && ' (cancel)']],
          [
            'Actions',
            ({ position, resent, dismissed }) =>
              actions({ count: 1, resent: Number(resent), dismissed: Number(dismissed) }, { position }),
            'right',
          ],
        ]),
        pager(parameters, next),
      ),
    ];
  }

  return html`
    ${heading('Dead letters', SUBTITLE, isFiltered && link('/dead-letters', 'Clear the filter'))}
    <form class="panel" onSubmit=${onSubmit} key=${JSON.stringify(filter)}>
      <div class="row fields">
        ${field('Error code', 'code', { defaultValue: code, placeholder: 'All' })}
        ${field('Target topic', 'target', { defaultValue: target, placeholder: target === '' ? 'None' : 'All', list: 'topics' })}
        ${timeField('Since', 'since', { defaultValue: since, placeholder: '2h, 7d or a timestamp' }, { countsBack: true })}
        <button class="primary">Filter</button>
      </div>
    </form>
    ${resend.content} ${dismiss.content} ${resend.placeholder || loaded(query, results)}
  `;
}

/** @param {{count: number, resent: number, dismissed: number}} counts */
const openCount = ({ count, resent, dismissed }) => count - resent - dismissed;

/** @param {number} amount of a partial reading */
const atLeast = (amount) => (amount > 0 ? `At least ${count(amount)}` : 'Unknown');

/** @param {{resent: number, dismissed: number}} counts */
function closedBadges({ resent, dismissed }) {
  if (resent && dismissed)
    return [badge('good', `${count(resent)} resent`), badge('neutral', `${count(dismissed)} dismissed`)];
  return STATES[resent ? 'RESENT' : 'DISMISSED'].badge();
}

/** @param {Api['DeadLetterGroup']} group */
const causes = ({ causes, moreCauses }) => html`
  <div class="stack causes">
    ${causes.map((cause) => html`<p>${userText(cause.detail)}${causes.length > 1 && hint(plural(cause.count, 'dead letter'))}</p>`)}
    ${moreCauses > 0 && hint(`${plural(moreCauses, 'more cause')}. Open a record to see its cause.`)}
  </div>
`;

/** @param {string} target */
const targetName = (target) => (target ? userText(target) : html`<span class="muted">(no target)</span>`);

/** @param {string} code */
const errorCode = (code) => html`<code>${code || 'no code'}</code>`;

/** @param {ViewProps} props */
function DeadLetter({ session, parameters: { position } }) {
  /** @type {Query<Api['DeadLetter']>} */
  const query = useReloadOnChange(useQuery(url('/api/dead-letters/record', { position })));
  const resend = useResend();
  const dismiss = useDismiss();
  /** @param {'Resend' | 'Dismiss' | 'Reopen'} verb */
  const ask = (verb) =>
    verb === 'Resend'
      ? resend.ask('this dead letter', { position })
      : dismiss.ask(verb, 'this dead letter', { position });
  return [
    heading('Dead letters', SUBTITLE, link('/dead-letters', 'Show all dead letters')),
    resend.content,
    dismiss.content,
    resend.placeholder ||
      loaded(query, (letter) =>
        panel(
          letter.position,
          html`
          <div class="row">
            ${STATES[letter.state].actions.map((verb) => changeButton(session, `${verb}…`, () => ask(verb)))}
          </div>
        `,
          html`
          <div class="columns">
            <div>
              ${facts([
                ['State', STATES[letter.state].badge()],
                ['Error', badge('critical', letter.code)],
                [
                  'Cause and fix',
                  letter.state === 'RESENT' ? resentError(userText(letter.detail)) : userText(letter.detail),
                ],
                ['Rejected', time(letter.time)],
                ['Origin', userText(letter.origin)],
              ])}
            </div>
            ${recordContent(letter.content, session)}
          </div>
        `,
        ),
      ),
  ];
}
