<script setup lang="ts">
import { useData } from "vitepress";
import { computed, onMounted, ref, watch } from "vue";

/** `source` is the diagram's Mermaid source, encoded with `encodeURIComponent`. */
const props = defineProps<{ source: string }>();
const { isDark } = useData();
const svg = ref("");
const error = ref("");
/** A diagram shrinks to fit a narrow screen only while its text stays legible. Beyond that, it scrolls sideways. */
const minWidth = computed(() => `${0.65 * Number(/viewBox="\S+ \S+ (\S+)/.exec(svg.value)?.[1] ?? 0)}px`);

async function draw(): Promise<void> {
  try {
    // Mermaid measures its labels, so the page's font must have loaded.
    const [{ default: mermaid }] = await Promise.all([import("mermaid"), document.fonts.ready]);
    const fontFamily = getComputedStyle(document.body).fontFamily;
    const theme = isDark.value ? "dark" : "neutral";
    const sequence = { width: 90, height: 40, actorMargin: 16, diagramMarginX: 8, mirrorActors: false };
    mermaid.initialize({ startOnLoad: false, suppressErrorRendering: true, theme, fontFamily, sequence });
    const id = `diagram-${Math.random().toString(36).slice(2)}`;
    svg.value = (await mermaid.render(id, decodeURIComponent(props.source))).svg;
    error.value = "";
  } catch (cause) {
    error.value = `This diagram could not be drawn. ${(cause as Error).message}`;
  }
}

onMounted(() => watch([isDark, () => props.source], draw, { immediate: true }));
</script>

<template>
  <pre v-if="error" class="diagram-error">{{ error }}</pre>
  <div v-else class="diagram" :style="{ '--min-width': minWidth }" v-html="svg" />
</template>
