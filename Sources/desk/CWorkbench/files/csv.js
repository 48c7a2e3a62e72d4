// Cells of CSV files, by the same rule as the desk's `CSV.swift`.

const FORMULA = /^(?:[\t\r]|[\p{White_Space}\ufeff]*[=+\-@])/u;
const NEGATIVE_AMOUNT = /^-\d+(?:\.\d+)?$/;

/** A text that no spreadsheet takes for a formula or for two cells. */
export function csvCell(text = '') {
  const isFormula = FORMULA.test(text) && !NEGATIVE_AMOUNT.test(text);
  // A mark that turns the direction of writing would reverse the figures beside it.
  const plain = text.replace(/\p{Bidi_Control}/gu, '\ufffd');
  return `"${isFormula ? "'" : ''}${plain.replaceAll('"', '""')}"`;
}
