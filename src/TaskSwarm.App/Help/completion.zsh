# Completion of PROGRAM in zsh.
FUNCTION() {
    local typed="${words[1,CURRENT-1]} $PREFIX" before=$compstate[nmatches]
    local -a found
    # The program may be an alias, which only eval expands.
    found=(${(f)"$(eval "${words[1]}"' completion zsh --line "$typed"' 2>/dev/null)"})
    compset -P '*[=,]'
    compadd -- ${found:#:files}
    if (( ${found[(Ie):files]} || ! $#found )); then _files; fi
    (( compstate[nmatches] > before ))
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
compdef FUNCTION 'PROGRAM'
