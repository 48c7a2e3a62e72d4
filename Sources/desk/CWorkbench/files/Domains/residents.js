// A community's residents. The list has no names and opens nothing. An export with names opens each.

import { hasRole, request } from '../api.js';
import { download, fill, h } from '../dom.js';
import { form, textControl } from '../forms.js';
import { insuranceOf } from '../kinds.js';
import { eachProven, exportList } from '../Pages/list.js';
import { dialog, link, message, note, recorded, section, table } from '../parts.js';
import { go } from '../router.js';
import { button, heading, search, us } from '../typed.js';
import { counted, day, t, word } from '../words.js';

/** @typedef {import('../Money/work.js').Proven<'account'>} Proven */

const ROWS = 50;

const communityForm = () =>
  form([textControl('community', t('社区或村的单位代码', "The community's unit code"), undefined, {})],
    t('列出居民', 'List its residents'), (/** @type {any} */ values) => go(`/residents?${new URLSearchParams(values)}`));

/** @param {Record<string, string>} filters */
function namesDialog(filters) {
  const title = t('导出（含姓名）', 'Export with names');
  const more = h('div', { 'aria-live': 'polite' });
  /**
   * @param {string} purpose
   * @param {number} part
   * @param {string} [cursor]
   */
  async function save(purpose, part, cursor) {
    const query = new URLSearchParams({ ...filters, ...cursor && { cursor }, format: 'xlsx', lang: t('zh', 'en'), codes: 'words' });
    const response = /** @type {Response} */ (await request('POST', `/exports/account?${query}`, { purpose }));
    const next = response.headers.get('Yilian-Cursor');
    const name = `residents${next || part > 1 ? `-${part}` : ''}.xlsx`;
    download(name, await response.blob());
    fill(more, next
      ? [message('wait', recorded(name), t(' 已达行数上限，后面可能还有居民。', ' is cut off; more may follow.')),
        button(t('导出下一部分', 'Export the next part'), () => save(purpose, part + 1, next))]
      : message('', recorded(name), t(' 已到列表末尾。', ' reaches the end of the list.')));
  }
  dialog(title, note(t('文件里有姓名和证件号。每个人的账户都会记一次调阅，本人看得到。',
    "The file has names and identity numbers. Each person's account records a reading, which that person sees.")),
  form([textControl('purpose', word('purpose'), undefined, {})], t('导出', 'Export'),
    (/** @type {any} */ { purpose }) => save(purpose, 1)), more);
}

/** @type {(record: Proven, community: string) => unknown[]} */
function cells(record, community) {
  const enrolments = record.value.standings.filter(({ kind, status }) => kind === 'ENROLMENT' && status === 'IN_FORCE');
  const own = enrolments.filter(({ institution }) => institution.toUpperCase() === community.toUpperCase());
  const { number, scope, place, institution, fromDate, untilDate } = [...enrolments, ...own].pop() ?? record.value.standings[0];
  return [link(record.kind.addressOf(record), recorded(number)), insuranceOf(scope), [place, h('small', recorded(institution))],
    `${day(fromDate)} – ${day(untilDate || '')}`];
}

/** @type {(kind: any, visit: import('../Money/work.js').Visit) => Promise<unknown>} */
export async function residentsPage(kind, { query: { community, cursor: from } }) {
  if (!community && !us.unit) return [heading({ title: t('哪个社区？', 'Which community?') }), communityForm()];
  /** @type {Record<string, string>} */
  const filters = community ? { community } : {};
  const { records, cursor } = await search(kind, { ...filters, ...from && { cursor: from }, limit: ROWS });
  return [
    heading({
      title: community ? t([recorded(community), ' 的居民'], ['Residents of ', recorded(community)]) : word('residents'),
      below: t('姓名加密保存，这里不显示，也不记调阅。点一行可查看本人。',
        "Names are sealed, so this list has none, and logs no reading. A row leads to its person's page."),
      actions: [button(t('导出', 'Export'), () => exportList(kind, { ...filters, cursor: undefined }), { key: 'X' }),
        hasRole('opener') && button(t('导出（含姓名）', 'Export with names'), () => namesDialog(filters))],
    }),
    section(t('参保居民', 'Enrolled persons'), null,
      records.length === 0 ? note(t('没有找到在这里参保的人。', 'Nobody was found who is enrolled here.'))
        : table([t('参保登记编号', 'Number of the enrolment'), t('险种', 'Insurance'), t('区划与单位', 'Region and unit'), t('期间', 'Period')],
          records.map((record) => cells(record, community ?? us.unit))),
      (records.length > 0 || cursor) && h('div.foot', t(`本页 ${records.length} 人`, `${counted(records.length, 'person')} here`), eachProven(),
        cursor && link(`/residents?${new URLSearchParams({ ...filters, cursor })}`, t(`后 ${ROWS} 条`, `Next ${ROWS}`)))),
  ];
}
