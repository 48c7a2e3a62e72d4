// Both languages stand side by side where they are used, so that neither can be forgotten.

const isChinese = () => (localStorage.language ?? navigator.language).startsWith('zh');
export const t = (chinese, english) => (isChinese() ? chinese : english);

/**
 * Names from the contracts that their schemas do not put into words: Chinese, English unless the
 * name says it, and for a step the English past. Domains add theirs.
 */
export const glossary = {
  status: ['状态'], owner: ['保管方'], reason: ['理由'], purpose: ['用途'], member: ['成员'],
  operator: ['经办人', 'User'], kind: ['类别'], number: ['编号'], date: ['日期'], institution: ['机构代码'],
  person: ['身份证号', 'Identity number'], unit: ['单位代码', 'Unit code'], record: ['记录'],
  expiresMs: ['有效期至', 'Valid until'], put: ['上链', 'Recorded'], update: ['更新'],
  approve: ['审批', 'Approve', 'Approved'], withdraw: ['废止', 'Withdraw', 'Withdrawn'],
  revoke: ['撤销', 'Revoke', 'Revoked'], confirm: ['确认', 'Confirm', 'Confirmed'], adopt: ['收录'],
  annul: ['共同决定作废'], attribute: ['补归属'], use: ['调阅', 'Reading'], receive: ['收到'],
  addReader: ['添加长期授权单位'], removeReader: ['移除长期授权单位'], ANNULLED: ['已作废'],
  index: ['全文检索', 'Full text'], feedback: ['反馈入账情况', 'Report postings'], manager: ['管理岗'],
  governor: ['治理岗'], clerk: ['经办岗'], opener: ['查阅岗'], issuer: ['开票岗'],
  keeper: ['保管岗', 'Index-key holder'],
  reimburser: ['报销岗'], settler: ['结算岗'], publisher: ['发布岗'], registrar: ['登记岗'],
  handler: ['受理岗'], reviewer: ['审核岗'], archivist: ['档案岗'], auditor: ['审计岗'],
  sender: ['跨链发送岗'], router: ['跨链路由'], reader: ['查询岗'], application: ['报销申请'],
  send: ['发往他链', 'Send', 'Sent'], acknowledge: ['他链已回执', 'Acknowledge', 'Acknowledged'],
  compensate: ['他链未收，已撤回', 'Undo', 'Undone'], settle: ['已办结', 'Settle', 'Settled'],
  attach: ['附加文件', 'Attach', 'File attached'], answer: ['答复调阅', 'Answer', 'Answered'],
  hit: ['检索命中', 'Search hit'], open: ['打开'], vote: ['表决'], propose: ['提案'],
  openForRecord: ['随记录开户', 'Open for a record', 'Opened for a record'],
  issueCode: ['出示授权码'], shareStanding: ['共享待遇状态'], giveUp: ['放弃转交'], skip: ['跳过'],
  news: ['与他链互通状态', 'Status exchanged with another chain'],
  relay: ['跨链'], governance: ['共同决定'],
};

/** Purposes that programs record where no person gives one. */
const PURPOSES = new Map([
  ['index', '建立全文检索'], ['search', '全文检索'], ['attribute', '补归属'], ['adopt', '收录他链记录'],
  ['reimbursement', '报销'], ['information', '通知'], ['identity', '身份互认'], ['bench', '性能测试'],
  ['status', '同步状态'],
  ['read', '查阅'], ['carry', '跨链转交'], ['incident', '排查故障'], ['account show', '查看账户'],
  ['to have it shared again', '请求重新共享'], ['conformance check', '接口符合性检查'],
  ['fund generate', '生成拨付批次'], ['fund payees', '查看收款明细'], ['fund review', '审核拨付批次'],
  ['fund recheck', '复核拨付批次'], ['fund approve', '审批拨付批次'], ['fund order', '下达拨付指令'],
  ['fund receive', '银行接收拨付指令'], ['fund report', '登记银行回盘'], ['packet open', '查看跨链报文'],
  ['settlement reconcile', '结算对账'], ['account listed', '查询名单'], ['invoice refuse', '拒收票据'],
  ['settlement supply', '补记基金明细'], ['account year', '查询个人累计'],
  ['invoice attribute', '补归属'], ['invoice authenticate', '查验票据'],
]);

/** The Chinese for a program's purpose; nothing for one that a person wrote. */
export function purposeWord(purpose) {
  const [, about, number] = /^(application|answer to request) (\S+)$/.exec(purpose) ?? [];
  if (number) return [about === 'application' ? '办理报销申请' : '答复索取', number];
  if (PURPOSES.has(purpose)) return [PURPOSES.get(purpose)];
  const [, kind, verb] = /^(\w+) (import|show|adopt)$/.exec(purpose) ?? [];
  const noun = glossary[kind]?.[0];
  return noun ? [{ import: '导入', show: '查看', adopt: '收录' }[verb] + noun] : null;
}

/** A name in words: from the schema's label or the glossary, or else spelled out. */
export function word(name, label) {
  const spaced = name.replace(/(Fen|Ms)$/, '').replace(/([a-z])([A-Z])/g, '$1 $2');
  const plain = spaced.charAt(0).toUpperCase() + spaced.slice(1).toLowerCase().replaceAll('_', ' ');
  return t(label || glossary[name]?.[0], glossary[name]?.[1]) ?? plain;
}

/** A kind may have its own word for a step, under `kind.step`. */
const ownName = (name, kind) => (glossary[`${kind?.name}.${name}`] ? `${kind.name}.${name}` : name);
export const stepWord = (step, kind) => word(ownName(step.name, kind));
export const happened = (operation, kind) =>
  t(null, glossary[ownName(operation, kind)]?.[2]) ?? word(ownName(operation, kind));
export const listed = (words) => words.join(t('、', ', '));
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

export function amount(fen) {
  const digits = String(Math.abs(fen)).padStart(3, '0');
  const whole = Number(digits.slice(0, -2)).toLocaleString('en');
  return `${fen < 0 ? '-' : ''}${whole}.${digits.slice(-2)}`;
}

export const yuan = (fen) => t(`${amount(fen)}\u00a0元`, `¥${amount(fen)}`);

export const DAY_MS = 86_400_000;

/** The ledger's days are Beijing's, wherever the browser stands. */
export const isoTime = (ms) => new Date(ms + DAY_MS / 3).toISOString().slice(0, 16);
export const dayAt = (ms) => Number(isoTime(ms).slice(0, 10).replaceAll('-', ''));
export const day = (number) => String(number).replace(/^(\d{4})(\d\d)(\d\d)$/, '$1-$2-$3');
export const time = (ms) => (ms < Date.UTC(9999) ? isoTime(ms).replace('T', ' ') : '–');

export function duration(ms) {
  const units = [[DAY_MS, t('天', 'd')], [3_600_000, t('小时', 'h')], [60_000, t('分钟', 'min')]];
  const [size, unit] = units.find(([least]) => ms >= least) ?? [1000, t('秒', 's')];
  return `${Math.max(0, Math.floor(ms / size))}\u00a0${unit}`;
}
