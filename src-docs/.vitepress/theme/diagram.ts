// Mermaid's own bundle is only copied, which keeps the build short. Only pages with a diagram load it.
import scriptUrl from '@mermaid-js/tiny?url';
import { defineComponent, h, onMounted, ref } from 'vue';

declare const mermaid: { render(id: string, source: string): Promise<{ svg: string }> };

let loaded: Promise<unknown> | undefined;
let diagrams = 0;

async function draw(source: string): Promise<string> {
  loaded ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: scriptUrl, onload, onerror }));
  });
  await loaded;
  return (await mermaid.render(`diagram-${diagrams++}`, source)).svg;
}

/** Shows the source of a diagram until it is drawn. */
export const MermaidDiagram = defineComponent(
  (props: { source: string }) => {
    const text = ref<HTMLElement>();
    const svg = ref('');
    onMounted(async () => {
      // The search mounts pages outside the document, for its excerpts.
      if (text.value?.isConnected) svg.value = await draw(props.source);
    });
    return () => (svg.value ? h('div', { class: 'diagram', innerHTML: svg.value }) : h('pre', { ref: text }, props.source));
  },
  { props: ['source'] },
);
