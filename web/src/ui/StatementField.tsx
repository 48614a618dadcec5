import type { Signal } from "@preact/signals";
import { TextArea } from "./fields";
import { t } from "./language";

export const StatementField = ({ label, value }: { readonly label: string; readonly value: Signal<string> }) => (
  <>
    <TextArea label={label} value={value} rows={4} />
    <p class="muted">{t("This text will be public permanently. Do not include personal information.")}</p>
  </>
);
