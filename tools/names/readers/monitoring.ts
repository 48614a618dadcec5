import { metricSections, metricsOf, readAlerts } from "../../reference/monitoring";
import type { DeclaredName } from "../publicName";
import { ROOT } from "../repository";

/** Reads the metrics and their labels from the programs' registries. */
export function metricNames(): readonly DeclaredName[] {
  const metrics = metricSections().flatMap(({ registry }) => metricsOf(registry));
  const names = metrics.flatMap(({ name, labelNames = [] }) => [
    name,
    ...labelNames.map((label) => `${name} ${label}`),
  ]);
  return names.map((text) => ({ text }));
}

/** Reads the alerts from the rules that operators install. */
export const alertNames = (): readonly DeclaredName[] => readAlerts(ROOT).map(({ alert }) => ({ text: alert }));
