import { DeadLetterCount } from './components/dead-letter-count.js';
import { badge, button, link, loaded } from './components/elements.js';
import { useQuery } from './lib/api.js';
import { MINUTE } from './lib/format.js';
import { useLocation } from './lib/router.js';
import { toggleTheme } from './lib/theme.js';
import { h, html, render, useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { DeadLettersView } from './views/dead-letters.js';
import { MessageView } from './views/message.js';
import { OverviewView } from './views/overview.js';
import { ScheduleView } from './views/schedule.js';
import { SendView } from './views/send.js';
import { SeriesView } from './views/series.js';
import { SignInView } from './views/sign-in.js';

/** @type {{path: string, title: string, component: (props: ViewProps) => Content, count?: () => Content}[]} */
const VIEWS = [
  { path: '/', title: 'Overview', component: OverviewView },
  { path: '/schedule', title: 'Schedule', component: ScheduleView },
  { path: '/series', title: 'Series', component: SeriesView },
  { path: '/message', title: 'Message', component: MessageView },
  { path: '/dead-letters', title: 'Dead letters', component: DeadLettersView, count: DeadLetterCount },
  { path: '/send', title: 'Send a test', component: SendView },
];

function App() {
  const { href, pathname, searchParams } = useLocation(VIEWS.map(({ path }) => path));
  const view = VIEWS.find(({ path }) => path === pathname.replace(/\/$/, '')) ?? VIEWS[0];
  const parameters = Object.fromEntries(searchParams);
  /** @type {Query<Api['Session']>} */
  const query = useQuery('/api/session');
  const [needsToken, setNeedsToken] = useState(false);
  useLayoutEffect(() => addEventListener('unauthorized', () => setNeedsToken(true)), []);
  useLayoutEffect(() => {
    document.title = `${view.title} · Delayline`;
    scrollTo(0, 0);
  }, [view]);
  const firstHref = useRef(href);
  useLayoutEffect(() => {
    // Navigation can remove the focused link or form.
    if (href !== firstHref.current && document.activeElement === document.body) {
      document.getElementById('content')?.focus({ preventScroll: true });
    }
    firstHref.current = '';
  }, [href]);

  const links = VIEWS.map(
    ({ path, title, count }) =>
      html`<a href=${path} aria-current=${path === view.path ? 'page' : null}>${title}${count && query.value && h(count, {})}</a>`,
  );
  return html`
    <header class="top">
      <a class="skip" href="#content">Skip to content</a>
      <a class="brand" href="/">
        <img src="/assets/logo.svg" alt="" />
        Delayline
      </a>
      ${query.value && html`<span class="installation" title="Installation ${query.value.name}">${query.value.name}</span>`}
      <nav aria-label="Views">${links}</nav>
      ${query.value?.allowChanges === false && badge('neutral', 'Read-only')}
      ${button('◐', toggleTheme, { 'aria-label': 'Switch between light and dark', title: 'Light or dark' })}
    </header>
    <main id="content" tabindex="-1">
      ${needsToken ? h(SignInView, {}) : loaded(query, (session) => h(view.component, { session, parameters }))}
    </main>
    ${query.value && h(TopicSuggestions, {})}
    <footer>
      ${query.value && `Topic ${query.value.delayTopics.join(', ')} · Table ${query.value.table} · `}
      ${[link('/manual/docs/operator/console.md', 'Manual'), ' · ', link('/openapi.yaml', 'OpenAPI')]}
    </footer>
  `;
}

/** Serves every input with list="topics". If Kafka does not respond, the inputs work without suggestions. */
function TopicSuggestions() {
  /** @type {Query<Api['TargetTopics']>} */
  const query = useQuery('/api/topics', () => MINUTE);
  return html`<datalist id="topics">${query.value?.topics.map((topic) => html`<option value=${topic} />`)}</datalist>`;
}

render(h(App, {}), /** @type {HTMLElement} */ (document.getElementById('app')));
