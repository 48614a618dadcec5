import { render, type ComponentChildren } from "preact";
import { UserFacingError } from "./userFacingError";
import { t } from "./language";

/**
 * Shows a modal sheet, and resolves when its content calls `done`. Rejects with UserFacingError `CANCELLED` if the
 * sheet is closed in any other way.
 *
 * Each sheet is a new DOM element, so the browser's page translation cannot leave text from an earlier sheet in it.
 */
export function showSheet(title: string, content: (done: () => void) => ComponentChildren): Promise<void> {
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
          {t("Cancel")}
        </button>
      </div>
      {content(() => dialog.close("done"))}
    </>,
    dialog,
  );
  addEventListener("popstate", cancel);
  dialog.showModal();
  return new Promise((resolve, reject) =>
    dialog.addEventListener("close", () => {
      removeEventListener("popstate", cancel);
      render(null, dialog);
      dialog.remove();
      if (dialog.returnValue === "done") resolve();
      else reject(new UserFacingError("CANCELLED", t("Cancelled.")));
    }),
  );
}
