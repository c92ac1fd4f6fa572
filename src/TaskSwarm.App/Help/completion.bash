# Completion of PROGRAM in bash.
FUNCTION() {
    local line=${COMP_LINE:0:COMP_POINT} word files
    local typed=${2-${COMP_WORDS[COMP_CWORD]}}
    local head=${typed%"${typed##*[=,]}"}
    COMPREPLY=()
    # The program may be an alias, which only eval expands.
    while IFS= read -r word; do
        if [[ $word == :files ]]; then files=1; else COMPREPLY+=("$head$word"); fi
    done < <(eval "${COMP_WORDS[0]}"' completion bash --line "$line"' 2>/dev/null)
    # If there is no word, bash offers files by itself.
    if [[ $files && ${#COMPREPLY[@]} -gt 0 ]]; then
        compopt -o filenames 2>/dev/null
        while IFS= read -r word; do COMPREPLY+=("$word"); done < <(compgen -f -- "$typed")
    fi
}
complete -o default -F FUNCTION 'PROGRAM'
