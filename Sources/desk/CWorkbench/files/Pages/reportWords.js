// The figures of reports in words, and the addresses of their rows.

import { insuranceOf, member, personOf } from '../kinds.js';
import { badge, link, recorded } from '../parts.js';
import { us } from '../typed.js';
import { duration, t } from '../words.js';

/** @typedef {Record<string, string | number | undefined>} Query */

/** The first two digits of a region's code (GB/T 2260). */
const PROVINCES = new Map(`11 北京 Beijing,12 天津 Tianjin,13 河北 Hebei,14 山西 Shanxi,
15 内蒙古 Inner Mongolia,21 辽宁 Liaoning,22 吉林 Jilin,23 黑龙江 Heilongjiang,31 上海 Shanghai,
32 江苏 Jiangsu,33 浙江 Zhejiang,34 安徽 Anhui,35 福建 Fujian,36 江西 Jiangxi,37 山东 Shandong,
41 河南 Henan,42 湖北 Hubei,43 湖南 Hunan,44 广东 Guangdong,45 广西 Guangxi,46 海南 Hainan,
50 重庆 Chongqing,51 四川 Sichuan,52 贵州 Guizhou,53 云南 Yunnan,54 西藏 Tibet,61 陕西 Shaanxi,
62 甘肃 Gansu,63 青海 Qinghai,64 宁夏 Ningxia,65 新疆 Xinjiang`.split(/,\n?/).map((line) => {
  const [code, chinese, ...english] = line.split(' ');
  return [code, [chinese, english.join(' ')]];
}));

/** @returns {Record<string, string>} */
export const groupWords = () => ({
  institution: t('机构', 'Institution'), insurance: t('险种', 'Insurance'),
  region: t('地区', 'Region'), clerk: t('经办人', 'Clerk'),
});

/** @returns {Record<string, string>} */
export const stageWords = () => ({
  SUBMITTED: t('待受理', 'To accept'), ACCEPTED: t('待核定', 'To assess'),
  ASSESSED: t('待初审', 'To review'), REVIEWED: t('待终审', 'To approve'),
  APPROVED: t('待拨付', 'To pay'), PAYING: t('待回盘', 'At the bank'),
});

/** @param {string} group @param {string} value */
export function groupValue(group, value) {
  if (value === '') return t('未注明', 'Not stated');
  if (value === '*') return t('不止一个', 'Several');
  if (group === 'insurance') return insuranceOf(value);
  if (group === 'clerk') {
    return Object.keys(us.members).includes(value) ? member(value) : personOf(value, us.member);
  }
  const province = group === 'region' && PROVINCES.get(value.slice(0, 2));
  return [province && `${t(province[0], province[1])} `, recorded(value)];
}

/** @param {number} count */
export const grouped = (count) => count.toLocaleString('en');

/**
 * A waiting time. The first days are told in hours, or most stages would take "1 d".
 * @param {number} seconds
 */
export function waited(seconds) {
  const hours = Math.floor(seconds / 3600);
  return hours >= 24 && hours < 96 ? `${hours}\u00a0${t('小时', 'h')}` : duration(seconds * 1000);
}

/** @param {number} month As yyyymm. @param {number} steps */
export function monthAfter(month, steps) {
  const months = Math.floor(month / 100) * 12 + (month % 100) - 1 + steps;
  return Math.floor(months / 12) * 100 + (months % 12) + 1;
}

/** @param {number} month As yyyymm. */
export function monthName(month, { withYear = false } = {}) {
  const [year, number] = [Math.floor(month / 100), month % 100];
  const name = new Date(2000, number - 1).toLocaleString('en', { month: 'long' });
  return withYear ? t(`${year}\u00a0年 ${number}\u00a0月`, `${name} ${year}`)
    : t(`${number}\u00a0月`, name);
}

/** @param {string} path @param {Query} query */
export const addressWith = (path, query) => `${path}?${new URLSearchParams(Object.entries(query)
  .flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])))}`;

/** @param {Query} query */
export const rowsAddress = (query) => addressWith('/reports/rows', query);

/**
 * A figure that opens its rows.
 * @param {Query} query
 * @param {unknown} text
 */
export const opening = (query, text) => link(rowsAddress(query), text);

export const countedBadge = () => badge('reported', t('工作台统计', 'Counted by the desk'));
