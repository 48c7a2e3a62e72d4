// The workbench keeps its language in storage, which a browser may deny to a frame.

const asked = new URLSearchParams(location.search).get('lang');
let isChinese = (asked ?? navigator.language).startsWith('zh');

/** @param {string} chinese @param {string} english */
export const t = (chinese, english) => (isChinese ? chinese : english);

export function switchLanguage() {
  isChinese = !isChinese;
}
