{{- if not .Values.auth.existingSecret }}
---
{{ include "vedette.secret" (list . "" .Values.auth.existingSecretKey .Values.auth.password) }}
{{- end }}
{{- if and (include "vedette.hasBus" .) (not .Values.clusterSecret.existingSecret) }}
---
{{ include "vedette.secret" (list . "-cluster" .Values.clusterSecret.existingSecretKey .Values.clusterSecret.value) }}
{{- end }}
