<script setup lang="ts">
import { useData } from "vitepress";
import { onMounted, ref, watch } from "vue";

/** `source` is the diagram's Mermaid source, encoded with `encodeURIComponent`. */
const props = defineProps<{ source: string }>();
const { isDark } = useData();
const svg = ref("");
const error = ref("");

async function draw(): Promise<void> {
  try {
    // Mermaid measures its labels, so the page's font must have loaded.
    const [{ default: mermaid }] = await Promise.all([import("mermaid"), document.fonts.ready]);
    const fontFamily = getComputedStyle(document.body).fontFamily;
    mermaid.initialize({
      startOnLoad: false,
      suppressErrorRendering: true,
      theme: isDark.value ? "dark" : "neutral",
      fontFamily,
    });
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
  <div v-else class="diagram" v-html="svg" />
</template>
