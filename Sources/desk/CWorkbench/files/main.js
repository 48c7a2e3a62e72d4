// Logs in, reads the desk's declaration, and gives each declared kind its pages.

import { call, desk } from './api.js';
import { $, fill, h } from './dom.js';
import { domains } from './Domains/index.js';
import { applyPreferences, countAfterPage, drawFrame, watchFrame } from './frame.js';
import { listenToKeys } from './keys.js';
import { blockPage } from './Pages/block.js';
import { findPage } from './Pages/find.js';
import { handbookPage } from './Pages/handbook.js';
import { nextStep, readHealth } from './Pages/health.js';
import { helpPage } from './Pages/help.js';
import { importsPage } from './Pages/imports.js';
import { jobPage } from './Pages/job.js';
import { listPage } from './Pages/list.js';
import { showLogin } from './Pages/login.js';
import { membersPage } from './Pages/members.js';
import { networkPage } from './Pages/network.js';
import { packetsPage } from './Pages/packets.js';
import { readingsPage } from './Pages/readings.js';
import { recordPage } from './Pages/record.js';
import { reportsPage } from './Pages/reports.js';
import { rulesPage } from './Pages/rules.js';
import { staffPage } from './Pages/staff.js';
import { todoPage } from './Pages/todo.js';
import { transactionPage } from './Pages/transaction.js';
import { trialPage } from './Pages/trial.js';
import { votesPage } from './Pages/votes.js';
import { failure } from './parts.js';
import { trust } from './Proofs/ledger.js';
import { arrive, followLinks, pages } from './router.js';
import { guardDialogs } from './strays.js';
import { glossary } from './words.js';

async function enter() {
  Object.assign(desk, await call('GET', '/desk').catch((error) => {
    // A manager may have taken away the post that this tab had chosen.
    if (error.code !== 'desk.other_post' || !sessionStorage.post) throw error;
    delete sessionStorage.post;
    return call('GET', '/desk');
  }));
  await trust(desk.genesis);
  pages.set('', todoPage).set('find', findPage).set('votes', votesPage)
    .set('packets', packetsPage).set('network', networkPage).set('members', membersPage)
    .set('help', ({ key }) => (key === 'proof' ? helpPage() : handbookPage(key || undefined)))
    .set('rules', rulesPage).set('todo', jobPage).set('readings', readingsPage)
    .set('reports', reportsPage).set('imports', importsPage).set('block', blockPage)
    .set('transaction', transactionPage).set('staff', staffPage).set('trial', trialPage);
  const place = ({ name }) => [...Object.keys(domains), name].indexOf(name);
  for (const kind of desk.kinds.sort((a, b) => place(a) - place(b))) {
    Object.assign(kind, { recordPage, listPage }, domains[kind.name]);
    pages.set(kind.name, (visit) => (visit.key ? kind.recordPage : kind.listPage)(kind, visit));
    for (const [name, page] of Object.entries(kind.pages ?? {})) {
      pages.set(name, (visit) => page(kind, visit));
    }
  }
  // A station has no to-dos: its work begins with a person.
  if (desk.unit) pages.set('', pages.get('account') ?? pages.get('help'));
  drawFrame();
  watchFrame();
  followLinks();
  listenToKeys();
  guardDialogs();
  await arrive();
  countAfterPage();
}

/** No page works without the chain, but the desk still knows which nodes are silent. */
async function showFailure(error) {
  const { absent = [] } = error.code === 'desk.no_node' ? await readHealth() : {};
  fill($('#frame'), h('main.login', failure(error), absent.map(nextStep)));
}

Object.assign(glossary, ...Object.values(domains).map(({ words }) => words));
applyPreferences();
// A page that the browser keeps for its back button would outlive the login.
addEventListener('pagehide', () => fill(document.body));
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
if (!sessionStorage.token) showLogin(enter);
else enter().catch(showFailure);
