// The console is light or dark as the system is, until the user chooses the other one.

const CHOICE = 'paxoskv.theme';

function apply() {
  document.documentElement.style.colorScheme = localStorage.getItem(CHOICE) ?? '';
}

export function switchTheme() {
  if (localStorage.getItem(CHOICE)) localStorage.removeItem(CHOICE);
  else localStorage.setItem(CHOICE, matchMedia('(prefers-color-scheme: dark)').matches ? 'light' : 'dark');
  apply();
}

apply();
