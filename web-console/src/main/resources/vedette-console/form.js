// A form that is sent to the console and shows why it was refused.
const {h} = window.preact;
const {useState} = window.preactHooks;

export const Field = ({label, ...input}) => h('label', null, label, h('input', {required: true, autocapitalize: 'off', ...input}));

export function Form({id, action, onSend, children}) {
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);
  const submit = async event => {
    event.preventDefault();
    setBusy(true);
    setProblem('');
    try {
      await onSend(Object.fromEntries(new FormData(event.target)));
      event.target.reset();
    } catch (error) {
      setProblem(error.message);
    }
    setBusy(false);
  };
  return h('form', {id, class: 'stacked', onSubmit: submit},
    children,
    problem && h('p', {class: 'problem', role: 'alert'}, problem),
    h('button', {class: 'primary', disabled: busy}, action));
}
