import { render, type ComponentChildren } from "preact";
import { UserFacingError } from "./userFacingError";
import { t } from "./language";

type Content = (done: () => void) => ComponentChildren;

/**
 * Shows a modal sheet, and resolves when its content calls `done`. Rejects with UserFacingError `CANCELLED` if the
 * sheet is closed in any other way.
 */
export function showSheet(title: string, content: Content): Promise<void> {
  const dialog = openSheet(title, t("Cancel"), content);
  return new Promise((resolve, reject) =>
    dialog.addEventListener("close", () => {
      if (dialog.returnValue === "done") resolve();
      else reject(new UserFacingError("CANCELLED", t("Cancelled.")));
    }),
  );
}

/**
 * Opens a modal sheet, which replaces the progress sheet of an action's previous step.
 *
 * Each sheet is a new DOM element, so the browser's page translation cannot leave text from an earlier sheet in it.
 */
export function openSheet(title: string, closeLabel: string, content: Content): HTMLDialogElement {
  document.querySelector<HTMLDialogElement>(".progress-sheet[open]")?.close();
  const dialog = document.body.appendChild(document.createElement("dialog"));
  dialog.setAttribute("aria-label", title);
  const cancel = (): void => dialog.close();
  render(
    <>
      <div class="sheet-head">
        {/* Focus the heading, so that the key press that opened the dialog cannot activate one of its buttons. */}
        <h2 tabIndex={-1} autofocus>
          {title}
        </h2>
        <button class="plain" onClick={cancel}>
          {closeLabel}
        </button>
      </div>
      {content(() => dialog.close("done"))}
    </>,
    dialog,
  );
  addEventListener("popstate", cancel);
  dialog.showModal();
  dialog.addEventListener("close", () => {
    removeEventListener("popstate", cancel);
    render(null, dialog);
    dialog.remove();
  });
  return dialog;
}
