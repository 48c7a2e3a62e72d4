import { desk } from '../api.js';
import { h } from '../dom.js';
import { member } from '../kinds.js';
import { badge, heading, pairs, recorded, section } from '../parts.js';
import { chain } from '../Proofs/ledger.js';
import { t } from '../words.js';

// The router takes only addresses that begin with a slash, and these are none of its pages.
const outside = (path, text) => h('p', h('a', { href: location.origin + path }, text));

export const helpPage = () => h('div.prose',
  heading({ title: t('先证明，再显示。', 'Proven before it is shown.') }),
  section(t('标记', 'Badges'), null, pairs([
    [badge('original'), t('文件与登记时的原件逐字节相同。本浏览器按已证明的记录核对过。',
      'The file is byte for byte the one that was recorded. '
      + 'This browser checked it against the proven record.')],
    [badge('proven'), t('足够多的验证方签了区块，这条记录确在其中。本浏览器核对过，只显示证明里的内容。',
      'A quorum of validators signed a block, and a path leads from it to this record. '
      + 'This browser checked both, and shows only what is in the proof.')],
    [badge('reported'), t('工作台或节点这样说，本浏览器没有核对：网络、表决、导出和从文件读出的内容。',
      'The desk or a node says so; this browser did not check it: '
      + 'the network, votes, exports, and what it read from a file.')],
    [badge('sent'), t('还没有结果。不要重复提交。', 'There is no outcome yet. Do not send again.')],
    [badge('mismatch'), t('证明不对，或证明的是另一条记录。内容不予显示，请告知管理员。',
      'The proof is wrong, or of another record. It is withheld; tell your administrator.')],
  ])),
  section(t('证明不说明什么', 'What a proof does not say'), null, pairs([
    [t('是否属实', 'Truth'), t('它说明谁在何时登记了什么，不说明登记的事属实。',
      'It says who recorded what and when, not that they were right.')],
    [t('经办的是谁', 'Who acted'), t(
      '链证明的是岗位：哪个岗位的密钥签了字。当时坐在岗位上的是哪个人，由工作台担保，同一人不得两次经手也由工作台把关。'
      + '各岗位也可以分设工作台，各管各的密钥。',
      'The ledger proves which position signed. The desk reports who was logged in, and '
      + 'refuses the same person twice. Each position may also keep its key at a desk of its own.')],
    [t('是否齐全', 'Completeness'), t('搜索可能漏掉记录。只有个人和机构的清单能证明一条不缺。',
      'A search may miss records. Only lists of persons and institutions are proven complete.')],
    [t('工作台本身', 'The desk itself'), t(
      '本页的程序、创世文件、单位名称以及证件号对应哪个账户，都来自工作台。不想依赖它，请下载证明文件自行核对。',
      'This page, the genesis file, the names of organisations and the account of an identity '
      + 'number come from the desk. To do without it, save the proof file and check it yourself.')],
  ])),
  section(t('自行核对', 'Check it yourself'), null, pairs([
    [t('核验页', 'Checker'), [t('无须登录，任何人都能核验存证证明或证明文件：', 'Anybody can check a certificate '
      + 'or a proof file, without a login: '), outside('/verify', t('打开核验页', 'open the checker'))]],
    [t('不依赖工作台', 'Without the desk'), h('div.actions',
      outside('/verify/yilian-verify.html', t('下载离线核验文件', 'Save the offline checker')),
      outside('/verify/genesis.json', t('下载创世文件', 'Save the genesis file')))],
    [t('命令', 'Command'), h('code', 'yilian verify FILE --genesis genesis.json')],
    [t('链', 'Chain'), [recorded(chain.genesis.name), ' ', h('code', chain.id)]],
    [t('成员', 'Member'), member(desk.member)],
  ])));
