// The click or key that opens a question must not answer it too, also if it comes twice.

/** Nobody reads a question in this time. */
const DOUBLE_MS = 500;
const MARGIN = 8;

export function guardDialogs() {
  let pointer = { x: -Infinity, y: -Infinity };
  let pressedMs = -Infinity;
  let askedMs = -Infinity;
  addEventListener('pointerdown', ({ clientX, clientY }) => { pointer = { x: clientX, y: clientY }; }, true);

  /** @param {Element} button */
  function isUnderPointer(button) {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    return left - MARGIN < pointer.x && pointer.x < right + MARGIN
      && top - MARGIN < pointer.y && pointer.y < bottom + MARGIN;
  }

  addEventListener('asking', ({ target }) => {
    const button = /** @type {Element} */ (target).querySelector('.form .main');
    askedMs = performance.now();
    for (const place of ['aside', 'lower']) {
      if (button && isUnderPointer(button)) button.parentElement?.classList.add(place);
    }
  });

  addEventListener('keydown', (event) => {
    if (!['Enter', ' '].includes(event.key)) return;
    const now = performance.now();
    const opened = pressedMs <= askedMs && now - pressedMs < DOUBLE_MS;
    const isOnButton = /** @type {Element} */ (event.target).matches('dialog .form .main');
    if (isOnButton && (opened || event.repeat)) {
      event.preventDefault();
      event.stopPropagation();
      // A key that is hammered stays without effect.
      askedMs = now;
    }
    pressedMs = now;
  }, true);
}
