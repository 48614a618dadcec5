import { t } from "../ui/language";
import { nextPaint } from "../ui/nextPaint";
import type { Reviewer } from "../ui/review";
import { ReviewContent } from "../ui/ReviewSheet";
import { openSheet, showSheet } from "../ui/Sheet";
import { progressSheet, running } from "./useAction";

/**
 * Reviews a payment. Once it is confirmed, a progress sheet covers the page until the action has ended, so that the
 * payment's effects move nothing that the user can touch.
 */
export const reviewPayment: Reviewer = (terms) =>
  showSheet(terms.title, (done) => {
    const confirm = (): void => {
      done();
      if (running.value > 0) showProgress(terms.title);
    };
    return <ReviewContent terms={terms} label={t("Confirm")} confirm={confirm} />;
  });

function showProgress(title: string): void {
  const dialog = openSheet(title, t("Hide"), () => (
    <>
      <p role="status">{t("In progress. It continues if you hide this.")}</p>
      <progress aria-label={t("Loading…")} />
    </>
  ));
  dialog.className = "progress-sheet";
  const close = async (): Promise<void> => {
    await nextPaint();
    dialog.close();
    // The browser returns the focus to the action's button, unless the action has removed it.
    if (document.activeElement?.closest("#app") === null) {
      document.querySelector("main")?.focus({ preventScroll: true });
    }
  };
  progressSheet.close = close;
  progressSheet.closed = new Promise((resolve) => dialog.addEventListener("close", resolve));
  dialog.addEventListener("close", () => {
    if (progressSheet.close === close) progressSheet.close = undefined;
  });
}
