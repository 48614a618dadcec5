import { DECLARATIONS } from "../../../services/supervisor/declarations";
import { declaredMetrics } from "../../reference/monitoring";
import type { DeclaredName } from "../publicName";

/** Reads the metrics and their labels from the programs' declarations. */
export function metricNames(): readonly DeclaredName[] {
  const names = declaredMetrics().flatMap(({ name, labels = [] }) => [
    name,
    ...labels.map((label) => `${name} ${label}`),
  ]);
  return names.map((text) => ({ text }));
}

/** Reads the alerts from the programs' declarations. */
export const alertNames = (): readonly DeclaredName[] =>
  DECLARATIONS.flatMap(({ alerts = [] }) => alerts.map(({ name }) => ({ text: name })));
