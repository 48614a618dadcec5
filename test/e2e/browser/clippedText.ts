/**
 * A script that lists the texts of a document that are cut off: by an ancestor that hides its overflow, by the side of
 * the screen, or by the field that shows them. Text that the user can scroll to is not cut off, and neither is text
 * that is meant only for screen readers.
 */
export const CLIPPED_TEXTS = `{
  const TOLERANCE = 1.5;
  const hides = (overflow) => overflow === "hidden" || overflow === "clip";
  const scrolls = (overflow) => overflow === "auto" || overflow === "scroll";
  const isShown = (element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    element.closest(".visually-hidden, .skip, select, textarea, svg, [aria-hidden=true]") === null;

  const isCut = (line, element) => {
    const exceeds = (left, right) => line.left < left - TOLERANCE || line.right > right + TOLERANCE;
    // A font's box is taller than its letters, so a line is cut only if more than a quarter of it is hidden.
    const slack = line.height / 4;
    let canScrollDown = false;
    for (let parent = element; parent !== document.documentElement; parent = parent.parentElement) {
      const { overflowX, overflowY, position, clipPath } = getComputedStyle(parent);
      const { left, right, top, bottom } = parent.getBoundingClientRect();
      if (clipPath === "inset(50%)" || scrolls(overflowX)) return false;
      canScrollDown ||= scrolls(overflowY);
      if (hides(overflowX) && exceeds(left, right)) return true;
      if (hides(overflowY) && !canScrollDown && (line.top < top - slack || line.bottom > bottom + slack)) return true;
      if (position === "fixed") break;
    }
    return exceeds(-scrollX, document.documentElement.clientWidth - scrollX);
  };

  const clipped = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    if (data.trim() === "" || !isShown(parentElement)) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    if ([...range.getClientRects()].some((line) => line.width > 0 && isCut(line, parentElement))) clipped.push(data);
  }

  // The text in a field has no box of its own, so it is measured in the field's font.
  // An offscreen canvas also works in tests that disable the canvas element to simulate a browser without WebGL.
  const ruler = new OffscreenCanvas(1, 1).getContext("2d");
  for (const field of document.querySelectorAll("select, input:placeholder-shown")) {
    if (!field.checkVisibility()) continue;
    const text = field.selectedOptions?.[0]?.text ?? field.placeholder ?? "";
    const { fontWeight, fontSize, fontFamily, paddingLeft, paddingRight, appearance } = getComputedStyle(field);
    const arrow = field.localName === "select" && appearance !== "none" ? 16 : 0;
    const room = field.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight) - arrow;
    ruler.font = [fontWeight, fontSize, fontFamily].join(" ");
    if (ruler.measureText(text).width > room + TOLERANCE) clipped.push(text);
  }
  clipped;
}`;
